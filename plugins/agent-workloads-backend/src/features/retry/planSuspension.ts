import type { Workflow } from '../../core/domain/argo/types';
import { matchStartRules } from '../../core/domain/rules/approval/matchStartRules';
import type { Run } from '../../core/domain/run/Run';
import type { PlannedLaunch } from '../../core/domain/run/start/planStartedWorkflow';
import {
  countStartedSteps,
  type Suspension,
} from '../../core/domain/run/start/suspension';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { ResetPlan } from './planReset';

interface FailedLaunch extends Omit<PlannedLaunch, 'parameters'> {
  run: Run;
  record: Pick<AttemptRecord, 'attempt' | 'status'>;
}

/** Decides what the retry of a launched run waits for, such as a start gate. */
export function planSuspension(
  failed: Workflow,
  { reset, steps, at, killTime }: ResetPlan,
  { run, record, ...launch }: FailedLaunch,
): Suspension {
  const parameters = Object.fromEntries(
    (failed.spec.arguments?.parameters ?? []).map(each => [
      each.name,
      each.value ?? '',
    ]),
  );
  return {
    attempt: record.attempt + 1,
    at,
    hasGate:
      run.gates.length > 0 ||
      Boolean(record.status.gates?.length) ||
      matchStartRules({ ...launch, parameters }).length > 0,
    retry: {
      keptSteps: countStartedSteps(Object.values(reset.nodes)),
      steps: [...steps.failedSteps, ...steps.laterSteps],
      ...(steps.isIncomplete && { isIncomplete: true }),
      ...(killTime && { notBefore: killTime }),
    },
  };
}
