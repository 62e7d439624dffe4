import {
  isFinalPhase,
  type AgentWorkload,
  type AgentWorkloadStatus,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AdmissionRequest } from '../admission/admission';
import type {
  ActionRecord,
  IndexedAction,
} from '../domain/actions/actionRecords';
import { mayStartEarly } from '../domain/gate/mayStartEarly';
import { toStopTarget } from '../domain/workload/storedStops';
import { ignoreNotFound } from '../runtime/ignoreNotFound';
import type { GateId, GateLocation } from '../storage/ActionStore';

/** A workload whose seals have been checked. */
interface VerifiedWorkload {
  /** With the spec that its run started with. */
  workload: AgentWorkload;
  status: AgentWorkloadStatus;
  stopping: boolean;
  gates(): Array<{ trusted?: WorkloadGate }>;
}

/** It has no cached read, because a cache may not know yet that a run was stopped. */
export interface WorkloadReader {
  readUncached(
    ref: GateLocation & { uid: string },
    caller: { readable: { includes(): boolean } },
  ): Promise<VerifiedWorkload>;
}

/** A gate with its queued and ended actions. */
export type ExecutingLocation = GateLocation & { items: ActionRecord[] };

/**
 * The last check that an action is still approved. Returns what to ask the admission check, or undefined if the action
 * must never start.
 */
export async function checkActionStart(
  workloads: WorkloadReader,
  { items, ...location }: ExecutingLocation,
  early: IndexedAction | undefined,
): Promise<AdmissionRequest | undefined> {
  const readable = { includes: () => true };
  const live = await workloads
    .readUncached({ ...location, uid: location.workloadUid }, { readable })
    .catch(ignoreNotFound);
  const gate = live && findRunnableGate(live, location, early);
  if (!gate) return undefined;
  return {
    operation: 'execute',
    target: toStopTarget(location.cluster, live.workload),
    approvals: [{ gate, actionRecords: items }],
  };
}

/** Returns the gate if its approved actions, or the given early action, may still start. */
export function findRunnableGate(
  live: VerifiedWorkload,
  { workflowUid, nodeId }: GateId,
  early?: IndexedAction,
): WorkloadGate | undefined {
  const { stopping, status, workload } = live;
  const isDeleted = workload.metadata.deletionTimestamp !== undefined;
  if (stopping || isDeleted || isFinalPhase(status.phase)) return undefined;
  return live
    .gates()
    .flatMap(({ trusted }) => trusted ?? [])
    .filter(gate => gate.workflowUid === workflowUid && gate.nodeId === nodeId)
    .find(gate =>
      early
        ? mayStartEarly(gate, early)
        : gate.resolution?.state === 'Approved',
    );
}
