import { identityApiRef, useApi } from '@backstage/core-plugin-api';
import type {
  ScheduleRef,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { asError } from '../shared/format/errors';
import { useServerQuery } from '../shared/hooks/useServerQuery';

/** What the launch page needs first. `source` is the earlier run in the URL, `changed` the schedule, and `batchId` the earlier batch. */
export function useLaunchStart(
  source: (WorkloadRef & { attempt?: number }) | undefined,
  changed: ScheduleRef | undefined,
  batchId: string | undefined,
) {
  const identity = useApi(identityApiRef);
  return useServerQuery(
    ['launch', source, changed, batchId],
    async (api, options) => {
      const [pipelines, user, earlier, schedule, batch] = await Promise.all([
        api.listPipelines(options),
        identity.getBackstageIdentity(),
        source &&
          api
            .getWorkload(source, { attempt: source.attempt, ...options })
            .catch(asError),
        changed && api.getSchedule(changed, options),
        batchId ? api.getBatch(batchId, options) : undefined,
      ]);
      return { pipelines, user, earlier, schedule, batch };
    },
  );
}
