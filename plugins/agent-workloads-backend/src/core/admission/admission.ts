import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import type { ClusterStore, ObjectRef } from '../kube/ClusterStore';
import type { Dossier } from '../domain/gate/dossier';
import type { StopTarget } from '../domain/workload/storedStops';
import type { StopPeriod } from '../domain/workload/stop';
import type { Lane } from '../runtime/WorkQueue';

/** What begins or continues work. Rejecting, withdrawing and stopping are not among these, so they always work. */
export type Operation =
  | 'launch'
  | 'runAgain'
  /** Creates the Workflow of an attempt. */
  | 'start'
  | 'approve'
  | 'autoApprove'
  /** Lets whatever waits for an approval go on: a Workflow, the action runner or a client. */
  | 'resume'
  /** Runs an approved Backstage action. */
  | 'execute'
  /** Queues approved Backstage actions that were paused. */
  | 'continue';

/** A gate with a sealed outcome, and how far the backend is with its actions. */
export type ApprovedGate = Pick<Dossier, 'gate' | 'actionRecords'>;

/** The operations that use an approval. */
type Use = 'resume' | 'execute' | 'continue';

/** An attempt that is valid and about to get its Workflow. */
export interface PendingStart {
  store: ClusterStore;
  workload: AgentWorkload;
  attempt: number;
}

export type AdmissionRequest = {
  target: StopTarget;
  /** Accepts emergency stops that are a few seconds old. Never set it right before an irreversible write. */
  cached?: boolean;
} & (
  | { operation: Exclude<Operation, 'start' | Use> }
  | { operation: Use; approvals: readonly ApprovedGate[] }
  | ({ operation: 'start' } & PendingStart)
);

export interface Denial {
  /** What is held goes on by itself later. What is refused must be requested again. */
  result: 'hold' | 'refuse';
  /** In CamelCase, like the reason of a condition. */
  reason: string;
  message: string;
  /** The emergency stop in force, if that is the cause. */
  stop?: StopPeriod;
  /** Set if a check failed. */
  error?: unknown;
}

export type Admission = { result: 'allow' } | Denial;

/** Never rejects. */
export type Admit = (request: AdmissionRequest) => Promise<Admission>;

/** Why an attempt stays Pending. */
export type StartHold = Pick<Denial, 'reason' | 'message'>;

/** Returns undefined to let the attempt start. It is asked more than once, and the start can still fail. */
export type StartLimit = (
  start: PendingStart,
) => Promise<StartHold | undefined>;

/** Reconciles a held workload now. Without `ref`, it reconciles all workloads that haven't started. */
export type WakeWorkloads = (ref?: ObjectRef, lane?: Lane) => void;

/** The admission check doesn't allow what a caller asked for. */
export class NotAdmittedError extends ConflictError {}

/** For a caller who waits for the answer, and so can't be held. */
export async function assertAdmitted(
  admit: Admit,
  request: AdmissionRequest,
): Promise<void> {
  const admission = await admit(request);
  if (admission.result !== 'allow')
    throw admission.error ?? new NotAdmittedError(admission.message);
}
