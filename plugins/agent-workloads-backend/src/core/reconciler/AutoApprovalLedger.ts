import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { DailyUsage } from '../domain/rules/dailyLimits';
import type { AutoApproval } from '../domain/rules/teamRule';
import type { PipelineKey } from '../policy/findPolicy';
import type { GateId } from '../storage/ActionStore';

/** Identifies a pipeline across clusters. */
export interface PipelineId extends PipelineKey {
  clusterUid: string;
}

/** The gate and the day that auto-approvals are counted for. */
export interface AutoApprovalScope extends PipelineId, GateId {
  day: string;
  /** The name of the cluster in the config. */
  cluster?: string;
}

/** The usage of the daily limits, as seen from one gate. */
export interface AutoApprovalUsage {
  usage: DailyUsage;
  /** Indexes of the gate's actions that are counted already, on any day. */
  counted: ReadonlySet<number>;
  /** When a database restore was last detected. Earlier auto-approvals may be missing from the usage. */
  restoredAt?: string;
}

/** Counts what team rules approve, so that daily limits hold across restarts and replicas. */
export interface AutoApprovalLedger {
  getUsage(scope: AutoApprovalScope): Promise<AutoApprovalUsage>;
  /** Returns false and records nothing unless `stillFit` accepts the usage, which is locked during the check. */
  record(
    scope: AutoApprovalScope,
    approved: { autoApprovals: readonly AutoApproval[]; link: GateLink },
    stillFit?: (usage: AutoApprovalUsage) => boolean,
  ): Promise<boolean>;
  /** Releases a gate's usage if none of its actions has started. */
  release(gate: GateId): Promise<void>;
}
