import {
  type AgentWorkload,
  ARCHIVE_FINALIZER,
  isFinalPhase,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getEffectiveVotes, hasQuorum } from '../gate/evaluateGate';
import type { Workflow } from '../argo/types';
import { getCurrentAttempt } from '../run/attempts';
import { readNodes } from '../argo/nodes/nodes';
import { isExternalRun, wasRetried, isOnlyWatched } from './externalRun';

// These functions only schedule reconciles, so they check no seals.

const GROUP_NODES = ['DAG', 'Steps', 'StepGroup', 'TaskGroup', 'Retry'];

/** True if somebody has launched, edited, decided, stopped or retried something, and that hasn't taken effect yet. */
export function isUrgent(
  workload: AgentWorkload,
  workflow: Workflow | undefined,
): boolean {
  const { metadata, status } = workload;
  if (!status?.phase) return !isOnlyWatched(workload, workflow);
  const requested = status.runRequests?.map(({ attempt }) => attempt);
  if (getCurrentAttempt(workload, requested) !== status.attempt) return true;
  if (isFinalPhase(status.phase))
    return (
      workflow !== undefined &&
      (isExternalRun(workload)
        ? wasRetried(workflow, status)
        : !workflow.status?.finishedAt)
    );
  const isStopping =
    status.argoWorkflow !== undefined &&
    status.stopRequest?.attempt === status.attempt;
  return (
    isStopping ||
    metadata.deletionTimestamp !== undefined ||
    metadata.generation !== status.observedGeneration ||
    (status.gates ?? []).some(isDecided)
  );
}

/** True if the workload has finished, and the controller has nothing left to do for it. */
export function isSettled(
  workload: AgentWorkload,
  workflow: Workflow | undefined,
): boolean {
  const { metadata, status } = workload;
  return (
    isFinalPhase(status?.phase) &&
    metadata.generation === status?.observedGeneration &&
    !metadata.finalizers?.includes(ARCHIVE_FINALIZER) &&
    !isUrgent(workload, workflow)
  );
}

/** True if nothing runs beside the workload's gates, so that an emergency stop has nothing to terminate. */
export function onlyWaitsAtGates(
  { status }: AgentWorkload,
  workflow: Workflow | undefined,
): boolean {
  if (status?.phase !== 'Suspended') return false;
  const reading = readNodes(workflow?.status);
  if ('problem' in reading) return false;
  const waiting = (status.gates ?? []).filter(gate => gate.state === 'Waiting');
  return Object.values(reading.nodes)
    .filter(({ phase }) => phase === 'Pending' || phase === 'Running')
    .filter(({ type }) => !GROUP_NODES.includes(type))
    .every(({ id }) => waiting.some(({ nodeId }) => nodeId === id));
}

function isDecided(gate: WorkloadGate): boolean {
  if (gate.state !== 'Waiting' || !gate.decisions?.length) return false;
  const { veto, approvals } = getEffectiveVotes(gate);
  const { terms } = gate.revision ?? gate;
  return veto !== undefined || hasQuorum(terms, approvals);
}
