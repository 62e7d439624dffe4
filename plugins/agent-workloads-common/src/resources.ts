import type {
  AgentWorkloadScheduleSpec,
  AgentWorkloadScheduleStatus,
  AgentWorkloadSpec,
  AgentWorkloadStatus,
} from './crd.generated';

/** The fields of Kubernetes object metadata that the plugin reads. @public */
export interface ObjectMeta {
  name: string;
  namespace: string;
  uid: string;
  resourceVersion: string;
  generation?: number;
  creationTimestamp: string;
  deletionTimestamp?: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  finalizers?: string[];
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
  apiVersion: string;
  kind: 'AgentWorkload';
  metadata: ObjectMeta;
  spec: AgentWorkloadSpec;
  status?: AgentWorkloadStatus;
}

/** A condition in the status of a workload. @public */
export type WorkloadCondition = NonNullable<
  AgentWorkloadStatus['conditions']
>[number];
/** A gate in the status of a workload. @public */
export type WorkloadGate = NonNullable<AgentWorkloadStatus['gates']>[number];
/** The approval rules of a gate. They are fixed when the attempt starts. @public */
export type GateTerms = WorkloadGate['terms'];
/** An approver's decision, as recorded in a workload's status. @public */
export type GateDecision = NonNullable<WorkloadGate['decisions']>[number];
/** The verdict of the policy at a gate. @public */
export type GatePolicyReport = NonNullable<WorkloadGate['policy']>;
/** A user's request for another attempt, as recorded in a workload's status. @public */
export type RunRequest = NonNullable<
  AgentWorkloadStatus['runRequests']
>[number];
/** Values that replace those of the spec in a rerun. They carry over to later reruns. @public */
export type RunChanges = NonNullable<RunRequest['changes']>;
/** A user's request to stop an attempt, as recorded in a workload's status. @public */
export type StopRequest = NonNullable<AgentWorkloadStatus['stopRequest']>;
/** An AgentWorkloadSchedule resource, as the Kubernetes API server returns it. @public */
export interface AgentWorkloadSchedule {
  apiVersion: string;
  kind: 'AgentWorkloadSchedule';
  metadata: ObjectMeta;
  spec: Omit<AgentWorkloadScheduleSpec, 'workloadTemplate'> & {
    /** The workload to launch. The API server validates its spec only when a workload is created from it. */
    workloadTemplate: { spec: AgentWorkloadSpec };
  };
  status?: AgentWorkloadScheduleStatus;
}
