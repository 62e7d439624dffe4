import { identityApiRef, useApi } from '@backstage/core-plugin-api';
import type {
  ScheduleRef,
  WorkloadRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { asError } from '../shared/format/errors';
import { useServerQuery } from '../shared/hooks/useServerQuery';

/** What the launch page needs first. `like` is the earlier run in the URL, and `changed` the schedule. */
export function useLaunchStart(
  like: (WorkloadRef & { attempt?: number }) | undefined,
  changed: ScheduleRef | undefined,
) {
  const identity = useApi(identityApiRef);
  return useServerQuery(['launch', like, changed], async (api, options) => {
    const [pipelines, user, earlier, schedule] = await Promise.all([
      api.listPipelines(options),
      identity.getBackstageIdentity(),
      like &&
        api
          .getWorkload(like, { attempt: like.attempt, ...options })
          .catch(asError),
      changed && api.getSchedule(changed, options),
    ]);
    return { pipelines, user, earlier, schedule };
  });
}
