/**
 * Identifies the suspend node at which one Argo Workflow waits for approval. It includes the Workflow's UID, so it
 * never matches a rerun or a recreated Workflow with the same name.
 * @public
 */
export interface GateAddress {
  /** The Kubernetes namespace of the Argo Workflow. */
  namespace: string;
  /** The name of the attempt's Argo Workflow, not that of the workload. */
  workflowName: string;
  /** The Workflow's `metadata.uid`. If the Workflow with this name has another one, the gate counts as `gone`. */
  workflowUid: string;
  /** The ID of the gate's suspend node, as in the Workflow's `status.nodes`. */
  nodeId: string;
  /** The version of the Workflow that the decision is based on. The resolver resolves the gate only on this version. */
  resourceVersion?: string;
}

/**
 * The result to write to an Argo suspend node that waits for approval: `Succeeded` to continue the run or `Failed` to
 * stop it, with a message and any output parameters.
 * @public
 */
export interface GateResolution {
  /**
   * `Succeeded` continues the run. `Failed` also stops it (`spec.shutdown: Stop`), since a failed node alone does not
   * end a run.
   */
  phase: 'Succeeded' | 'Failed';
  /** Message of the node. It has the resolution id and its seal. */
  message: string;
  /** The time to record as the end of the node, as an RFC 3339 timestamp. */
  finishedAt: string;
  /** The values of the node's supplied output parameters, by name. */
  outputs?: Record<string, string>;
  /** If true, `Failed` doesn't stop the run, so that its failure handling and its other branches continue. */
  keepRunning?: boolean;
}

/**
 * Applies an approval decision to an Argo Workflow by ending the suspend node at which it waits, which resumes or
 * fails the run.
 * @public
 */
export interface GateResolver {
  /**
   * Resolves exactly this gate. Idempotent. Returns `resolved` if this call did it, `already` if the node no longer
   * waits, `gone` if the Workflow (by uid) or the node does not exist. Rejects with ConflictError if another client
   * wrote first (read again), and with NotImplementedError if Argo offloaded the nodes of the run.
   */
  resolveGate(
    gate: GateAddress,
    resolution: GateResolution,
    options: { signal: AbortSignal },
  ): Promise<'resolved' | 'already' | 'gone'>;
}
