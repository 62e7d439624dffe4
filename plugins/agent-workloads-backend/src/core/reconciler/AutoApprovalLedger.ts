import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { DailyUsage } from '../domain/rules/dailyLimits';
import type { AutoApproval } from '../domain/rules/teamRule';
import type { PipelineKey } from '../policy/findPolicy';
import type { GateId } from '../storage/ActionStore';

/** A pipeline in all clusters. */
export interface PipelineId extends PipelineKey {
  clusterUid: string;
}

/** A gate on a day. */
export interface AutoApprovalScope extends PipelineId, GateId {
  day: string;
  /** The name of the cluster in the config. */
  cluster?: string;
}

/** What counts against the limits at a gate. */
export interface AutoApprovalUsage {
  spent: DailyUsage;
  /** Indexes of the gate's actions that are counted already, on any day. */
  counted: ReadonlySet<number>;
  /** When a restore of the database was last detected. What was approved before it may be missing here. */
  restoredAt?: string;
}

/** Counts what team rules approve, so that daily limits hold across restarts and replicas. */
export interface AutoApprovalLedger {
  getUsage(scope: AutoApprovalScope): Promise<AutoApprovalUsage>;
  /** Returns false, and counts nothing, unless `stillFit` accepts the account while it is locked. */
  record(
    scope: AutoApprovalScope,
    approved: { passes: readonly AutoApproval[]; link: GateLink },
    stillFit?: (account: AutoApprovalUsage) => boolean,
  ): Promise<boolean>;
  /** Frees what a gate counted if none of its actions has started. */
  release(gate: GateId): Promise<void>;
}
