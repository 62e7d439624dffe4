import {
  validateCronExpression,
  validateTimeZone,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findCronRefusal } from '../validation/refusals';
import type { CronWorkflow } from './CronWorkflow';

/** Argo has intervals and zones in an expression, but no last day or second Monday. The parser here is the other way round. */
const UNSUPPORTED = /@every|TZ=|#|(?<![A-Z])(LW?|W)(?![A-Z])/i;

/** Why the embedded cluster starts no runs of a CronWorkflow. */
export function findSpecError({ spec = {} }: CronWorkflow): string | undefined {
  const { schedules, timezone, concurrencyPolicy, workflowSpec } = spec;
  const refusal = findCronRefusal(spec);
  if (refusal) return refusal;
  if (concurrencyPolicy && !['Allow', 'Forbid'].includes(concurrencyPolicy))
    return `spec.concurrencyPolicy ${concurrencyPolicy} is not supported by the embedded cluster`;
  if (!workflowSpec) return 'spec.workflowSpec is required';
  if (!Array.isArray(schedules) || schedules.length === 0)
    return 'spec.schedules must list at least one cron expression';
  return [
    timezone && validateTimeZone(timezone),
    ...schedules.map(schedule =>
      UNSUPPORTED.test(schedule)
        ? `The schedule "${schedule}" is not supported by the embedded cluster`
        : validateCronExpression(String(schedule)),
    ),
  ].find(Boolean);
}
