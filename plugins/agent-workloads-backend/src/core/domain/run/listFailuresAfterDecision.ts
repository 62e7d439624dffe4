import type {
  NodeView,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasFailed } from '../argo/nodes/hasFailed';
import { wasInterrupted } from './listStepFailures';

function isDecided({ state }: WorkloadGate): boolean {
  return state === 'Approved' || state === 'Answered' || state === 'Rejected';
}

/** The steps that failed by themselves once one of the gates was decided. */
export function listFailuresAfterDecision(
  steps: readonly NodeView[],
  gates: readonly WorkloadGate[],
): NodeView[] {
  const decidedAt = Math.min(
    ...gates
      .filter(isDecided)
      .flatMap(({ resolvedAt }) => (resolvedAt ? Date.parse(resolvedAt) : [])),
  );
  return steps.filter(
    step =>
      hasFailed(step) &&
      step.type !== 'Suspend' &&
      !wasInterrupted(step) &&
      Date.parse(step.finishedAt ?? '') >= decidedAt,
  );
}
