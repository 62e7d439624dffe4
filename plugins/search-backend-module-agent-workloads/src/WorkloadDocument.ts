import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { IndexableDocument } from '@backstage/plugin-search-common';

/**
 * A workload in the search index.
 * @public
 */
export interface WorkloadDocument extends IndexableDocument {
  /** The name of the workload's cluster, as listed in `agentWorkloads.clusters` in app-config. */
  cluster: string;
  /** The Kubernetes namespace of the workload, not a namespace of the catalog. */
  namespace: string;
  /** The name of the AgentWorkload resource. It is also the document's `title`. */
  name: string;
  /**
   * The workload's state when it was indexed: `Pending`, `Running`, `Suspended` (waiting at a gate), `Completed`,
   * `Failed` or `Rejected`.
   */
  state: string;
  /** A more specific status, such as `Blocked` or `Expired`, to show instead of `state`. */
  standing?: string;
  /** The name of the Argo template that the workload runs, not its display title. */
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
