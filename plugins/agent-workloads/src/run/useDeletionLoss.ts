import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useIsLoading, useServerQuery } from '../shared/hooks/useServerQuery';

const QUERY = 'deletionLoss';

/** What the deletion of each run would lose. `dataLoss` is undefined if that couldn't be loaded. */
export function useDeletionLoss(runs: readonly WorkloadSummary[]) {
  const ids = runs.map(({ uid, attempt, phase }) => [uid, attempt, phase]);
  return useServerQuery([QUERY, ids], (api, options) =>
    Promise.all(
      runs.map(async run => ({
        run,
        dataLoss: await api.getAttempt(run, run.attempt, options).then(
          ({ dataLoss = [] }) => dataLoss,
          () => undefined,
        ),
      })),
    ),
  );
}

/** True while it isn't known yet what a deletion would lose. */
export function useIsCheckingDeletion(): boolean {
  return useIsLoading(QUERY);
}
