import type {
  NodeView,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArgoNode } from '../argo/types';
import type { PodOutput } from './listPodsWithOutput';
import type { InheritedRetries } from './inheritedRetries';
import type { PlannedStep } from '../pipeline/plannedSteps';
import type { RequestKey } from './requestKey';
import type { NetworkAccess } from './networkAccess';
import type { RunArtifact } from './RunArtifact';
import type { SuspendDetails } from './suspend/describeSuspendNodes';
import type { GateSite } from './GateSite';
import type { MissingCopies } from './calls/templateCopies';
import type { NodeScope } from '../argo/nodes/listScopes';
import type { RunTrace } from './runTrace';
import type { RunParameter } from './runParameters';
import type { RunOutputs } from './readRunOutputs';
import type { Submission } from './readSubmission';
import type { RunKind } from './runKind';
import { type TemplateLookup } from '../argo/templates/resolveTemplate';
import { type Locks } from '../argo/readLocks';

/** What a Workflow says about itself as a whole. */
export interface RunState {
  name: string;
  namespace: string;
  uid: string;
  /** Version of the Workflow that was read. */
  resourceVersion: string;
  createdAt: string;
  kubernetesId?: string;
  scheduledTime?: string;
  deleting: boolean;
  finalizers: readonly string[];
  shutdown?: 'Stop' | 'Terminate';
  /** True if somebody suspended the whole run in Argo. */
  suspended: boolean;
  phase: 'Pending' | 'Running' | 'Succeeded' | 'Failed' | 'Error';
  ended: boolean;
  message?: string;
  startedAt?: string;
  finishedAt?: string;
  locks: Locks;
  /** When Argo fails the run because of `activeDeadlineSeconds`. */
  deadline?: string;
}

/** An Argo Workflow, translated into the backend's own model. */
export interface Run extends RunState {
  kind: RunKind;
  /** Digest of the steps that the run executes, see `computePipelineDigest`. */
  pipelineDigest: string;
  /** True if the steps are those that a gate opened with. */
  hasSameSteps(gate: Pick<WorkloadGate, 'nodeId' | 'pipelineDigest'>): boolean;
  /** What identifies a gate's steps among other runs, see `getStepsDigest`. */
  getStepsDigest(
    gate: Pick<WorkloadGate, 'pipelineDigest'>,
  ): string | undefined;
  attempt: number;
  /** True while the backend's own suspension keeps the attempt's steps from starting. */
  isAwaitingStart: boolean;
  /** True if somebody resumed a retry in Argo, so that the backend didn't delete the failed pods. */
  isResumedRetry: boolean;
  /** True if the whole Workflow needs a mutex or a semaphore. Argo takes that even while the run is suspended. */
  needsLock: boolean;
  /** Argo's nodes, and that of a start gate. */
  nodes: Readonly<Record<string, ArgoNode>>;
  /** Why the nodes are missing, if they are not readable. */
  nodesProblem?: string;
  /** The suspend nodes that are gates, waiting and ended, oldest first. */
  gates: ArgoNode[];
  /** All suspend nodes, by ID. */
  suspends: ReadonlyMap<string, SuspendDetails>;
  readGateSite(nodeId: string, lookup: TemplateLookup): GateSite;
  findMissingCopies(lookup: TemplateLookup): MissingCopies;
  listTimedWaits(): ArgoNode[];
  inheritedRetries?: InheritedRetries;
  /** Names of the files that the steps read, see `listMountedFiles`. */
  mountedFiles: ReadonlySet<string>;
  networkAccess: NetworkAccess;
  plan: PlannedStep[];
  graph: NodeView[];
  /** The IDs of the steps in `graph` whose failure ended the run, the last to fail first. */
  endedBy: string[];
  progress: { done: number; total: number };
  /** Number of Argo's nodes by phase. */
  counts: Record<string, number>;
  /** Output parameters by display name, for the digests of older gates. Of two steps with one name, the later counts. */
  outputs: Record<string, { outputs: Record<string, string> }>;
  artifacts: RunArtifact[];
  trace: RunTrace;
  /** The values of a gate, its groups and the run, innermost first. Empty for an unknown node. */
  listScopes(nodeId: string): NodeScope[];
  listParameters(): RunParameter[] | undefined;
  readOutputs(): RunOutputs | undefined;
  readSubmission(): Submission;
  readSearchTitle(): string | undefined;
  listPodsWithOutput(artifact: string): PodOutput[];
  /** Set if the run is a request, whose files the backend stores. */
  request?: RequestKey;
}
