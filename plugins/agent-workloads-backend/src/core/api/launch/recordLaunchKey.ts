import {
  ANNOTATIONS,
  type AgentWorkload,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { LaunchServices } from './services';

/** A request has its name in that annotation, and its key in a table of its own. */
const LAUNCH_ID = /^[0-9a-f]{64}$/;

/**
 * Copies what identifies a launch from its workload to the database. The cleanup calls this before it deletes, and a
 * launch looks in the cluster before the database, so a repeat finds its workload at every moment.
 */
export async function recordLaunchKey(
  { launchKeys }: Pick<LaunchServices, 'launchKeys'>,
  { clusterUid }: Pick<ClusterStore, 'clusterUid'>,
  workload: AgentWorkload,
): Promise<void> {
  const id = workload.metadata.annotations?.[ANNOTATIONS.launchId];
  if (id === undefined || !LAUNCH_ID.test(id)) return;
  const { phase, attempt, finishedAt } = workload.status ?? {};
  const metadata = { ...workload.metadata, managedFields: undefined };
  await launchKeys.save(clusterUid, id, {
    ...workload,
    metadata,
    // The archive has the rest.
    status: { phase, attempt, finishedAt },
  });
}
