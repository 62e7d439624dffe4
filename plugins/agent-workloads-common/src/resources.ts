import type {
  AgentWorkloadScheduleSpec,
  AgentWorkloadScheduleStatus,
  AgentWorkloadSpec,
  AgentWorkloadStatus,
} from './crd.generated';

/** The fields of Kubernetes object metadata that the plugin reads. @public */
export interface ObjectMeta {
  /** The object's name. It is unique among objects of its kind in the namespace, but can be reused after a deletion. */
  name: string;
  /** The prefix from which the object's name was generated, if it was. */
  generateName?: string;
  /** The Kubernetes namespace that contains the object. */
  namespace: string;
  /** The ID that Kubernetes assigns. It tells apart objects that have had the same name. */
  uid: string;
  /** An opaque value that changes with every write. An update that sends an outdated one fails with a conflict. */
  resourceVersion: string;
  /** A counter that increases when the spec changes, but not when the status does. */
  generation?: number;
  /** When the object was created, as an RFC 3339 timestamp. */
  creationTimestamp: string;
  /** Set once the object's deletion has been requested, as an RFC 3339 timestamp. Absent until then. */
  deletionTimestamp?: string;
  /** Key-value pairs by which label selectors find the object. */
  labels?: Record<string, string>;
  /** Key-value pairs for additional data. Unlike labels, selectors can't match them. */
  annotations?: Record<string, string>;
  /** The cleanup tasks that are still due. Kubernetes keeps a deleted object until this list is empty. */
  finalizers?: string[];
  /** The objects that own this one. By default, Kubernetes deletes it once all of them are gone. */
  ownerReferences?: Array<{
    apiVersion: string;
    kind: string;
    name: string;
    uid: string;
    controller?: boolean;
    blockOwnerDeletion?: boolean;
  }>;
}

/** An AgentWorkload resource, as the Kubernetes API server returns it. @public */
export interface AgentWorkload {
  /** The API group and version of the resource, as in {@link API_VERSION}. */
  apiVersion: string;
  /** Tells this resource apart from other Kubernetes objects. */
  kind: 'AgentWorkload';
  /** The standard Kubernetes metadata, such as the name, namespace and labels. */
  metadata: ObjectMeta;
  /** The pipeline to run, its inputs, and the requested approval rules. */
  spec: AgentWorkloadSpec;
  /** The progress, gates and decisions of the current attempt. Absent until the backend first writes it. */
  status?: AgentWorkloadStatus;
}

/**
 * An entry of an AgentWorkload's `status.conditions`: a standard Kubernetes condition, such as `Accepted`, with its
 * status, reason and message.
 * @public
 */
export type WorkloadCondition = NonNullable<
  AgentWorkloadStatus['conditions']
>[number];
/**
 * An entry of an AgentWorkload's `status.gates`: a step at which the run waits or waited for approval, with its
 * state, deadline and the approvers' decisions.
 * @public
 */
export type WorkloadGate = NonNullable<AgentWorkloadStatus['gates']>[number];
/**
 * The requirements for approving a run at one of its approval gates: whether the policy or people decide, who can
 * approve, how many must, and what happens at the deadline. They are fixed when the run starts or, if it was started
 * outside Backstage, when the gate opens.
 * @public
 */
export type GateTerms = WorkloadGate['terms'];
/**
 * A user's decision on a run that waits for approval, such as to approve or reject it, as recorded in an
 * AgentWorkload's `status.gates[].decisions`.
 * @public
 */
export type GateDecision = NonNullable<WorkloadGate['decisions']>[number];
/**
 * The policy's verdict on what an agent proposed, with its reasons, as recorded in an AgentWorkload's
 * `status.gates[].policy`. The verdict is `allow`, `review` (people must decide) or `deny`.
 * @public
 */
export type GatePolicyReport = NonNullable<WorkloadGate['policy']>;
/** A user's request to run a workload again, as recorded in an AgentWorkload's `status.runRequests`. @public */
export type RunRequest = NonNullable<
  AgentWorkloadStatus['runRequests']
>[number];
/**
 * The inputs that a user changed when running a workload again, such as its objective. They override the
 * AgentWorkload's spec, and carry over to later reruns.
 * @public
 */
export type RunChanges = NonNullable<RunRequest['changes']>;
/** A user's request to stop an attempt, as recorded in a workload's status. @public */
export type StopRequest = NonNullable<AgentWorkloadStatus['stopRequest']>;
/** An AgentWorkloadSchedule resource, as the Kubernetes API server returns it. @public */
export interface AgentWorkloadSchedule {
  /** The API group and version of the resource, as in {@link API_VERSION}. */
  apiVersion: string;
  /** Tells this resource apart from other Kubernetes objects. */
  kind: 'AgentWorkloadSchedule';
  /** The standard Kubernetes metadata. The schedule launches its workloads in its own namespace. */
  metadata: ObjectMeta;
  /** Which workload to launch, when to launch it, and how many finished ones to keep. */
  spec: Omit<AgentWorkloadScheduleSpec, 'workloadTemplate'> & {
    /** The workload to launch. The API server validates its spec only when a workload is created from it. */
    workloadTemplate: { spec: AgentWorkloadSpec };
  };
  /** What the controller reports about the schedule and its launches. Absent until it first writes it. */
  status?: AgentWorkloadScheduleStatus;
}
