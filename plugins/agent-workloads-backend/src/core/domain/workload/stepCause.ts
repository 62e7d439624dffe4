import type {
  AgentWorkloadStatus,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { CAUSE_KINDS, type CauseKind } from '../argo/pods/causeKinds';
import { findFailureKind } from '../argo/pods/findFailureKind';
import type { Problem } from '../pipeline/problem';
import { describeStep, findEndingStep } from '../run/describeStepFailures';
import { wasInterrupted } from '../run/listStepFailures';
import type { RunMessage } from '../run/masking/RunMessage';
import type { Run } from '../run/Run';
import { getLastTry } from '../run/stepLog';
import { findBlockedStep, hasStartProblem, isPending } from './blockedStep';

const WORDS = new Map<string | undefined, string>(Object.entries(CAUSE_KINDS));
/** Reasons of a failure that can cut a blocked step short. */
const REASONS = ['RunFailed', 'Stopped', 'ExecutionTimeout', 'WorkflowLost'];

/** The kind of cause for which a run has failed or is blocked, such as "missing Secret". It has no names or values. */
export function describeCauseKind(
  status: AgentWorkloadStatus | undefined,
): string | undefined {
  return WORDS.get(status?.causeKind);
}

/** The kind of cause for the status, and a sentence about the step if the run's `failure` doesn't say that it was blocked. */
export function findStepCause(
  run: Run,
  failure: Problem | undefined,
): { kind?: string; sentence?: RunMessage } {
  const { graph, nodes } = run;
  if (!failure) return { kind: findBlockedStep(graph)?.blocked?.kind };
  if (!REASONS.includes(failure.code)) return {};
  const ending = findEndingStep(run);
  const stopped = graph.filter(step => wasInterrupted(step) || isPending(step));
  const step = [ending ?? [], stopped].flat().find(hasStartProblem);
  if (step?.blocked) {
    const { kind, message } = step.blocked;
    if (failure.message.includes(message)) return { kind };
    return { kind, sentence: describeStep(step, step.displayName) };
  }
  if (failure.code === 'ExecutionTimeout')
    return { kind: 'DeadlineExceeded' satisfies CauseKind };
  if (failure.code !== 'RunFailed') return {};
  const failed = ending ? nodes[getLastTry(ending).id] : run;
  return { kind: findFailureKind(failed?.message) };
}

/** The problems that the archive must know, by the ID of their step's last try. */
export function listStartProblems(steps: readonly NodeView[] = []) {
  const blocked = steps.filter(hasStartProblem);
  return new Map(blocked.map(step => [getLastTry(step).id, step.blocked]));
}

/**
 * Gives steps the problems that the archive has for them. Argo overwrites a step's message at a deadline or a stop, and
 * never knows what only events tell. `includesPending` is for callers that haven't read those events themselves.
 */
export function withStartProblems(
  steps: readonly NodeView[],
  archived: readonly NodeView[] | undefined,
  { includesPending }: { includesPending: boolean },
): NodeView[] {
  const problems = listStartProblems(archived);
  return steps.map(step => {
    const blocked = problems.get(getLastTry(step).id);
    if (!blocked || step.blocked) return step;
    const holds = isPending(step)
      ? includesPending
      : blocked.container || wasEndedWhilePending(step);
    return holds ? { ...step, blocked } : step;
  });
}

/** The step may have started while no controller looked. The kubelet reports 137 for a container that never did. */
function wasEndedWhilePending(step: NodeView): boolean {
  const isLate =
    findFailureKind(getLastTry(step).message) === 'DeadlineExceeded';
  const { exitCode = '137' } = step;
  return (isLate || wasInterrupted(step)) && exitCode === '137';
}
