import type {
  RunAgainPreview,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type ServerQuery,
  useIsLoading,
  useServerQuery,
} from '../shared/hooks/useServerQuery';

const QUERY = 'runAgain';

export function useRunAgainPreview(
  run: WorkloadSummary,
): ServerQuery<RunAgainPreview> {
  return useServerQuery([QUERY, run.uid, run.attempt], (api, options) =>
    api.previewRunAgain(run, options),
  );
}

/** True while the preview of any run is loading. */
export function useIsCheckingRunAgain(): boolean {
  return useIsLoading(QUERY);
}
