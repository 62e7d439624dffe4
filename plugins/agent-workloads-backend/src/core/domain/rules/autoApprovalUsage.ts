import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { DailyUsage } from './dailyLimits';
import type { SpotCheck } from './spotChecks';

/** Identifies a pipeline across clusters. */
export interface PipelineId {
  clusterUid: string;
  namespace: string;
  pipeline: string;
}

/** The gate and the day that auto-approvals are counted for. */
export interface AutoApprovalScope extends PipelineId {
  workflowUid: string;
  nodeId: string;
  day: string;
  /** The name of the cluster in the config. */
  cluster: string;
  /** True if a limit covers all auto-approvals. Otherwise the usage has only those of team rules, which are bounded. */
  countsAll?: boolean;
}

/** The usage of the daily limits, as seen from one gate. */
export interface AutoApprovalUsage {
  usage: DailyUsage;
  /** Indexes of the gate's actions that are counted already, on any day. */
  counted: ReadonlySet<number>;
  /** When a database restore was last detected. Earlier auto-approvals may be missing from the usage. */
  restoredAt?: string;
}

export interface SpotCheckState {
  isSpotCheck: boolean;
  /** The names of the pipeline's paused rules. */
  paused: Pick<ReadonlySet<string>, 'has'>;
}

export interface SpotCheckOpening {
  checks: readonly SpotCheck[];
  requester: string | undefined;
  /** If false, the gate is checked only in place of an earlier check of this requester that ended undecided. */
  isDrawn: boolean;
  isWaiting(gate: GateLink): boolean;
}
