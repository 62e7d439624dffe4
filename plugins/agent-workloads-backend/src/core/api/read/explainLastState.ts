import { getArchivedKind } from '../../domain/run/runKind';
import type { Clusters } from '../../kube/Clusters';
import type { AttemptRecord } from '../../storage/history/History';

const LAST_STATE = 'so this is the last state that Backstage saw';

/** Says why an attempt that hasn't ended comes from the archive, if its cluster or namespace is the reason. */
export function explainLastState(
  clusters: Clusters,
  record: AttemptRecord,
): string | undefined {
  if (record.ended) return undefined;
  const store = clusters.get(record.cluster);
  if (!store) return `The cluster is no longer in the config, ${LAST_STATE}`;
  const { kind, isListed, isTerminating } = store.resolve(record.namespace, [
    'workloads',
  ]);
  if (isListed) return undefined;
  if (isTerminating) return `The namespace is being deleted, ${LAST_STATE}`;
  if (kind !== 'unmanaged')
    return `The backend hasn't read this namespace yet, ${LAST_STATE}. If this continues, ask an administrator to check the Setup page`;
  return getArchivedKind(record).usesConnection
    ? `The namespace is no longer connected, ${LAST_STATE}. Follow the run in Argo`
    : undefined;
}
