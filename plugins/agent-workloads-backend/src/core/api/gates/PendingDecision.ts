import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ReadContext } from '../artifacts/readArtifacts';
import type { ApproverCredentials } from '../../execution/ApproverCredentials';
import type { WorkloadRef } from '../permissions/resource';
import type { CallerWith, Person } from '../callers/CallerResolver';
import type { LiveWorkload } from '../read/LiveWorkloads';
import type { Viewer } from '../callers/viewer';
import type { GateServices } from './services';

/** Only the routes that decide and continue get the approvers' credentials. */
export type DecidingContext = ReadContext<GateServices> & {
  approverCredentials: ApproverCredentials;
};

/** A gate, and the person who decides there. */
export interface PendingDecision {
  workload: LiveWorkload;
  gate: WorkloadGate;
  viewer: Viewer & Person;
  caller: CallerWith<'artifacts'>;
  now: Date;
}

/** Identifies a gate of a workload's current attempt. */
export interface GateRef extends WorkloadRef {
  nodeId: string;
}
