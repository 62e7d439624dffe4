import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import type { Workflow } from '../../core/domain/argo/types';
import type { ClusterStore } from '../../core/kube/ClusterStore';

const POLICY = 'agent-workloads-terms';
const UPDATE =
  'An administrator can update it with kubectl apply --server-side -k install';

/** Why the cluster isn't ready for a retry. It only makes dry runs. */
export async function findClusterRefusal(
  { store, stored }: LiveWorkload,
  retried: Workflow,
): Promise<string | undefined> {
  const { namespace } = stored.metadata;
  const dryRun = { dryRun: true };
  // An older CRD drops this field, and with it others that the gates of a retry need.
  const probe = { ...stored.status, retriedBy: { labels: [] } };
  const { status } = await store.replaceStatus(stored, probe, dryRun);
  if (!status?.retriedBy)
    return `The AgentWorkload CRD in the cluster is too old for retries. ${UPDATE}`;
  const missingRole = await findMissingRole(store, namespace);
  if (missingRole) return missingRole;
  try {
    await store.replaceWorkflow(retried, dryRun);
    return undefined;
  } catch (error) {
    if (!String(error).includes(POLICY)) throw error;
    return `The admission policy ${POLICY} in the cluster is too old for retries. ${UPDATE}`;
  }
}

export async function findMissingRole(
  store: ClusterStore,
  namespace: string,
): Promise<string | undefined> {
  if (await store.mayDeletePods(namespace)) return undefined;
  return `Retries aren't enabled in ${namespace}, because Backstage may not delete the failed pods. An administrator can enable them with kubectl apply -n ${namespace} -f install/connected-retry.yaml`;
}
