interface Step {
  action: string;
  if?: string | boolean;
}

/** The parts of a scaffolder task that say what Retry would do. */
interface Task {
  status: string;
  spec: { steps: Step[] };
}

const isApprovalStep = ({ action }: Step) =>
  action === 'agent-workload:approval';

/** The scaffolder reports a task that is waiting for approval as failed. */
export function canResume({ status, spec }: Task): boolean {
  return (
    ['failed', 'cancelled'].includes(status) && spec.steps.some(isApprovalStep)
  );
}

/** Without task recovery, Retry repeats such steps. */
export function hasStepsBeforeApproval({ spec }: Task): boolean {
  const first = spec.steps.findIndex(step => !isApprovalStep(step));
  return first >= 0 && spec.steps.slice(first).some(isApprovalStep);
}

/** The approval step holds these steps back until a Retry finds the request decided. */
export function hasCleanupSteps({ spec }: Task): boolean {
  return spec.steps
    .slice(spec.steps.findIndex(isApprovalStep) + 1)
    .some(step => /\b(always|failure)\s*\(/.test(String(step.if)));
}
