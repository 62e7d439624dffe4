import type { GateLink } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Spent } from '../domain/rules/dailyLimits';
import type { Pass } from '../domain/rules/teamRule';
import type { PipelineKey } from '../policy/findPolicy';
import type { GateId } from '../storage/WorkTable';

/** A pipeline in all clusters. */
export interface PipelineId extends PipelineKey {
  clusterUid: string;
}

/** A gate on a day. */
export interface PassPlace extends PipelineId, GateId {
  day: string;
  /** The name of the cluster in the config. */
  cluster?: string;
}

/** What counts against the limits at a gate. */
export interface Account {
  spent: Spent;
  /** Indexes of the gate's actions that are counted already, on any day. */
  counted: ReadonlySet<number>;
  /** When a restore of the database was last detected. What was approved before it may be missing here. */
  restoredAt?: string;
}

/** Counts what team rules approve, so that daily limits hold across restarts and replicas. */
export interface AutoApprovalLedger {
  accountAt(scope: PassPlace): Promise<Account>;
  /** Returns false, and counts nothing, unless `stillFit` accepts the account while it is locked. */
  count(
    scope: PassPlace,
    approved: { passes: readonly Pass[]; link: GateLink },
    stillFit?: (account: Account) => boolean,
  ): Promise<boolean>;
  /** Frees what a gate counted if none of its actions has started. */
  giveBack(gate: GateId): Promise<void>;
}
