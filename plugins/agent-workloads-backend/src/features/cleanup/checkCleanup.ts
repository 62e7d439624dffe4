import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { CleanupServices } from './services';
import { DAY_MS, getDueTime } from './dueTime';

const ADVISED_DAYS = 30;
const MANY_WORKLOADS = 1000;

/** Advises `cleanup.after` when many workloads have piled up that it would remove in time. */
export function checkCleanup(
  { config }: Pick<CleanupServices, 'config'>,
  store: ClusterStore,
): SetupLine[] {
  if (config.cleanupAfterMs !== undefined) return [];
  const { length } = store.workloads
    .list()
    .filter(
      one => !isExternalRun(one) && getDueTime(one, ADVISED_DAYS * DAY_MS),
    );
  if (length < MANY_WORKLOADS) return [];
  return [
    {
      what: `${length.toLocaleString(
        'en-US',
      )} finished runs are still in the cluster`,
      healthy: true,
      warning: true,
      reason: `Each takes memory in every replica of the backend. Set agentWorkloads.cleanup.after to { days: ${ADVISED_DAYS} } to remove old ones. They stay readable in History`,
    },
  ];
}
