import type {
  AgentWorkload,
  AgentWorkloadStatus,
  GateTerms,
  ModelUsage,
  RunRequest,
  StopRequest,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow, WorkflowTemplate } from '../argo/types';
import type { Problem } from '../pipeline/problem';
import type { TemplateLookup } from '../argo/templates/resolveTemplate';
import type { Run } from '../run/Run';
import type { ResultProblems } from './findResultProblems';
import type { Pauses } from '../run/suspend/trackPauses';
import type { Lineage } from './lineage';
import type { Requester } from './seals/launch';
import type { WorkloadSeals } from './seals/WorkloadSeals';
import type { Target } from '../pipeline/target';
import type { DomainSettings } from './settings';
import type { DefaultedSpec } from './spec';
import type { Stage } from './stage';
import type { StopIntent, StopState } from './stop';
import type { ObservedGate } from '../gate/gateStates';
import type { Connection } from '../pipeline/connected/Connection';
import type { Creator } from '../run/creatorLabels';
import type { RunKind } from '../run/runKind';
import { type Suspension } from '../run/start/suspension';

/** Reason of a condition: somebody started the ended run again in Argo. */
export const RUN_RETRIED = 'RunRetried';

/**
 * Everything that one reconcile knows about a workload. The controller reads it up front, and the rest is pure
 * computation.
 */
export interface ObservedWorkload {
  now: Date;
  cluster: string;
  /** Seals what this reconcile writes. Everything that it read is already verified. */
  seals: WorkloadSeals;
  settings: DomainSettings;
  workload: AgentWorkload;
  kind: RunKind;
  /** The spec that the run started with. Before the run starts: the workload's own spec. */
  spec: DefaultedSpec;
  /** True if the workload's spec changed after the run started. */
  specChanged: boolean;
  requester: Requester;
  /** What the attempt inherits from earlier ones. Undefined for the first. */
  lineage?: Lineage;
  /** The requester, for Argo's labels. Only set before a connected run starts. */
  creator?: Creator;
  /** The requests for further attempts that have a valid seal. */
  requests: readonly RunRequest[];
  /** Set if the attempt's valid start says that the backend suspended it. */
  suspension?: Suspension;
  /** The attempt being reconciled. */
  attempt: number;
  feedback?: string;
  /** Uids of the Workflows that failed since the last success. Only set before the attempt starts. */
  continues?: readonly string[];
  /** The last attempt's defaults, where the pipeline's differ now. Only set before the attempt starts. */
  repeatedValues?: Readonly<Record<string, string>>;
  /** Set if the attempt must end early. From then on, nobody can approve at its gates. */
  stop?: StopIntent;
  /** The record of `stop`, if an emergency stop ends the attempt in this reconcile. */
  newStopRequest?: StopRequest;
  stops: StopState;
  template?: WorkflowTemplate;
  /** Data of the environment's ConfigMap. */
  environment?: Readonly<Record<string, string>>;
  /** Today's settings of a connected namespace. They say nothing about the run's kind. */
  connection?: Connection;
  /** Why an external run can't be followed any more. */
  lostReason?: string;
  /** Who began this attempt of an external run with a retry in Argo. */
  retriedBy?: AgentWorkloadStatus['retriedBy'];
  /** True if an operator began this attempt of an external run. Only set if an emergency stop may have caught it. */
  isRepair?: boolean;
  /** Who is removing the environment. */
  removedBy?: string;
  lookup: TemplateLookup;
  /** Gate records of an ended attempt, from the archive. */
  archivedGates?: WorkloadGate[];
  /** True if the archive lacks decisions that the status has, or has other `pauses` or blocked steps. */
  archiveIsBehind: boolean;
  pauses?: Pauses;
  /** Terms for the gates of this attempt, and where they are stricter than the workload's own. */
  terms: GateTerms;
  tightened: string[];
  /** The sealed target. Before the run starts: what the catalog says now. */
  target?: Target;
  /** When to try a start again that waits for something without a watch, such as the catalog. */
  recheckStartAt?: Date;
  stage: Stage;
  /** Why the run can't start. Empty if it can, and after the start. */
  problems: readonly Problem[];
  /** The attempt's Workflow, if this workload owns it. */
  run?: Run;
  /** True if the workload is a request, and the database does not have its content. */
  isRequestLost?: boolean;
  /** True if somebody started the ended run again in Argo. */
  retried?: boolean;
  /** When to recheck the events of pods that have not started. */
  recheckPodsAt?: Date;
  /** The name under which to create the attempt's Workflow. */
  workflowName: string;
  /** True if that name was only just chosen, and so must be stored first. */
  isNameUnstored?: boolean;
  /** Set to the attempt's name if a Workflow of another owner has it. */
  takenName?: string;
  gates: ObservedGate[];
  /** What the steps have reported so far. */
  usage?: ModelUsage;
  /** Why a part of the usage is unavailable for now. Until it is back, no gate is evaluated. */
  usageUnavailable?: string;
  /** What the steps of the ended run did, but should not have done. */
  resultProblems?: ResultProblems;
  /** Workflows of this workload that still have the controller's finalizer, including the current attempt's. */
  heldWorkflows: readonly Workflow[];
  /** Messages about records with an invalid seal. Gates have their own. */
  tampered: string[];
  /** A problem that occurred while applying an effect. The controller writes it to the status. */
  effectProblem?: EffectProblem;
}

export interface EffectProblem extends Problem {
  /** True if the admission check holds the effect, so nobody has to fix anything. */
  isHold?: boolean;
  /** True if nothing wakes the workload when the hold ends. */
  needsRetry?: boolean;
}
