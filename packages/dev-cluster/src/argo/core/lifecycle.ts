import type {
  Condition,
  Workflow,
  WorkflowPhase,
  WorkflowStatus,
} from '../model';
import { millis, timestamp } from './duration';
import { specInForce } from './effectiveSpec';
import { updateProgress } from './progress';

const PHASE = 'workflows.argoproj.io/phase';
const COMPLETED = 'workflows.argoproj.io/completed';
const POD_NAME_FORMAT = 'workflows.argoproj.io/pod-name-format';

export function isFinished(workflow: Workflow): boolean {
  return /^(Succeeded|Failed|Error)$/.test(workflow.status?.phase ?? '');
}

export function start(workflow: Workflow, now: Date): void {
  const status = statusOf(workflow);
  workflow.metadata.annotations = {
    ...workflow.metadata.annotations,
    [POD_NAME_FORMAT]: 'v2',
  };
  status.startedAt ??= timestamp(now);
  status.artifactGCStatus = { notSpecified: true };
  setPhase(workflow, 'Running');
}

export function finish(
  workflow: Workflow,
  now: Date,
  phase: 'Succeeded' | 'Failed' | 'Error',
  message?: string,
): void {
  const status = statusOf(workflow);
  status.startedAt ??= timestamp(now);
  status.finishedAt = timestamp(now);
  if (message) status.message = message;
  setPhase(workflow, phase);
  setCondition(status, { type: 'Completed', status: 'True' });
  updateProgress(status);
}

/** Sets one condition and leaves the others. */
export function setCondition(status: WorkflowStatus, condition: Condition) {
  const others = (status.conditions ?? []).filter(
    ({ type }) => type !== condition.type,
  );
  status.conditions = [...others, condition];
}

function setPhase(workflow: Workflow, phase: WorkflowPhase): void {
  const done = phase !== 'Running';
  workflow.metadata.labels = {
    ...workflow.metadata.labels,
    [COMPLETED]: String(done),
    [PHASE]: phase,
  };
  statusOf(workflow).phase = phase;
}

function statusOf(workflow: Workflow): WorkflowStatus {
  workflow.status ??= {};
  return workflow.status;
}

/** When the Workflow is deleted. Undefined if it stays. */
export function expiryOf(workflow: Workflow): Date | undefined {
  const { status } = workflow;
  const ttl = specInForce(workflow).ttlStrategy;
  if (!ttl || !status?.finishedAt) return undefined;
  const special =
    status.phase === 'Succeeded'
      ? ttl.secondsAfterSuccess
      : ttl.secondsAfterFailure;
  const seconds = special ?? ttl.secondsAfterCompletion;
  if (seconds === undefined) return undefined;
  return new Date(millis(status.finishedAt) + seconds * 1000);
}
