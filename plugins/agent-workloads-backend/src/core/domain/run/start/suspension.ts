import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readNodes } from '../../argo/nodes/nodes';
import type { ArgoNode, Workflow } from '../../argo/types';
import { parseJson } from '../../parseJson';

/** Why the backend set `spec.suspend` when it created or reset a Workflow. It is part of the attempt's sealed start. */
export interface Suspension {
  attempt: number;
  at: string;
  /** False for a retry that only waits for its failed pods to be deleted. */
  hasGate: boolean;
  retry?: {
    /** `countStartedSteps` of the nodes that the reset kept. */
    keptSteps: number;
    /** The names of the steps that will run. */
    steps: string[];
    /** True if further steps may run. */
    isIncomplete?: true;
    /** Until then, Argo may still kill a pod that has the name of an interrupted one. */
    notBefore?: string;
  };
}

/** What the backend writes when it lifts a suspension, or ends the suspended run. `message` is sealed like that of a gate's node. */
export interface StartOutcome {
  /** Absent after a stop. */
  at?: string;
  message?: string;
}

/** Doesn't check the seal, so only `WorkloadSeals.readStart` may let a run start. */
export function readSuspension({
  metadata,
}: Pick<Workflow, 'metadata'>): Suspension | undefined {
  const { suspension } = Object(
    parseJson(metadata.annotations?.[ANNOTATIONS.terms]),
  );
  return typeof suspension?.at === 'string' ? suspension : undefined;
}

export function readStartOutcome({
  metadata,
}: Workflow): StartOutcome | undefined {
  const text = metadata.annotations?.[ANNOTATIONS.startOutcome];
  const { at, message } = Object(parseJson(text));
  return text === undefined
    ? undefined
    : { at: at && String(at), message: message && String(message) };
}

/** The JSON Patch operation that records an outcome. */
export function toOutcomePatch(outcome: StartOutcome): object {
  return {
    op: 'add',
    path: `/metadata/annotations/${ANNOTATIONS.startOutcome.replace(
      '/',
      '~1',
    )}`,
    value: JSON.stringify(outcome),
  };
}

/** True until anybody lifts the backend's suspension. A later `argo suspend` doesn't count. */
export function isAwaitingStart(workflow: Workflow): boolean {
  return workflow.spec.suspend === true && isUnstarted(workflow);
}

/** True if the backend has neither released nor ended the suspended attempt, and none of its steps has run. */
export function isUnstarted(workflow: Workflow): boolean {
  return !readStartOutcome(workflow) && hasOnlyKeptSteps(workflow);
}

/** True while only the backend's suspension keeps the steps from starting. Unlike `isAwaitingStart`, also after a rejection. */
export function isHeldBeforeStart(workflow: Workflow): boolean {
  return (
    workflow.spec.suspend === true &&
    !wasReleased(workflow) &&
    hasOnlyKeptSteps(workflow)
  );
}

/** True if the backend has lifted its suspension, after an approval or for a retry that needs none. */
export function wasReleased(workflow: Workflow): boolean {
  const { at, message = 'Approved' } = readStartOutcome(workflow) ?? {};
  return at !== undefined && message.startsWith('Approved');
}

function hasOnlyKeptSteps(workflow: Workflow): boolean {
  const suspension = readSuspension(workflow);
  if (!suspension) return false;
  const reading = readNodes(workflow.status);
  const nodes = 'nodes' in reading ? Object.values(reading.nodes) : [];
  return countStartedSteps(nodes) <= (suspension.retry?.keptSteps ?? 0);
}

/** A terminated run gets nodes for its first steps too, but no pods. */
export function countStartedSteps(nodes: readonly ArgoNode[]): number {
  return nodes.filter(
    ({ type, phase, hostNodeName, outputs }) =>
      ['Pod', 'HTTP', 'Plugin'].includes(type) &&
      (['Pending', 'Running', 'Succeeded'].includes(phase) ||
        hostNodeName ||
        outputs?.exitCode),
  ).length;
}
