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

/** Without task recovery, Retry repeats the steps before the approval, and those before a later step that failed. */
export function mayRepeatSteps({ spec }: Task): boolean {
  return spec.steps.slice(0, -1).some(step => !isApprovalStep(step));
}

/** The approval step holds these steps back until a Retry finds the request decided. */
export function hasCleanupSteps({ spec }: Task): boolean {
  return spec.steps
    .slice(spec.steps.findIndex(isApprovalStep) + 1)
    .some(step => /\b(always|failure)\s*\(/.test(String(step.if)));
}
