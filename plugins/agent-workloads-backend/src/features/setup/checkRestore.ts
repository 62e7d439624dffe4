import type { SetupLine } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { DAY_MS } from '../../core/domain/time';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import type { SetupServices } from './services';

const SHOWN_MS = 7 * DAY_MS;

/** For a week after the backend has found another database, says what is missing. */
export async function checkRestore(
  { execution, clock }: SetupServices,
  { clusterUid }: ClusterStore,
): Promise<SetupLine[]> {
  const restore = await execution.restores.readLastRestore(clusterUid);
  if (!restore || clock.now().getTime() - Date.parse(restore.at) > SHOWN_MS)
    return [];
  const time = `${restore.at.slice(0, 16).replace('T', ' ')} UTC`;
  const missing =
    'earlier attempts, runs that were removed from the cluster, approval requests, spending, batches, and the history of policies';
  return [
    {
      what: restore.isMove
        ? `This backend took over from a backend in development mode at ${time}`
        : `The database was found lost or restored at ${time}`,
      healthy: true,
      warning: true,
      reason: [
        restore.isMove
          ? `These stayed in that backend's database: ${missing}.`
          : `These are missing since the backup: ${missing}. Follow docs/how-to/back-up-and-restore.md.`,
        "History gets back the last attempt of the finished runs that are still in the cluster, but those can't be retried.",
        'This notice ends after a week',
      ].join(' '),
    },
  ];
}
