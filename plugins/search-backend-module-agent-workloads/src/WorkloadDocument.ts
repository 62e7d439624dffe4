import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { IndexableDocument } from '@backstage/plugin-search-common';

/**
 * A workload in the search index.
 * @public
 */
export interface WorkloadDocument extends IndexableDocument {
  cluster: string;
  namespace: string;
  name: string;
  state: string;
  /** A more specific status, such as `Blocked` or `Expired`, to show instead of `state`. */
  standing?: string;
  pipeline: string;
  /** The entity ref of the workload's owner. Empty if it has none. */
  owner: string;
}

/** The document has an authorization ref, so search hides it from people who may not read the workload. */
export function workloadDocument(workload: WorkloadSummary): WorkloadDocument {
  const { cluster, namespace, name, state, owner, objective } = workload;
  const place = [cluster, namespace, name];
  // A newer workload can have the name of an archived one.
  const uid = workload.archived ? [workload.uid] : [];
  return {
    title: name,
    // PostgreSQL refuses NUL, and then the whole index. Keyboards write é as one sign, so the index needs it too.
    text: objective.replaceAll('\0', ' ').normalize('NFC'),
    location: [
      `/agent-workloads/${place.map(encodeURIComponent).join('/')}`,
      ...uid,
    ].join('?uid='),
    authorization: { resourceRef: [...place, ...uid].join('/') },
    cluster,
    namespace,
    name,
    state,
    ...(workload.standing && { standing: workload.standing }),
    pipeline: workload.pipeline.name,
    owner: owner ?? '',
  };
}
