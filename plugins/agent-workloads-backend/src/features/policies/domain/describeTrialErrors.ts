import type { PolicyReason } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  dedupeErrors,
  IGNORED_ERROR_CODE,
  STRICT_ERRORS_RULE,
} from '../../../core/domain/rules/policyErrors';

const MAX_ERRORS = 5;

export const STRICT_ADVICE = `A rule with an error doesn't apply, so a denial may be missing. To require approval after an error, add the line "${STRICT_ERRORS_RULE} := true" to the policy.`;

/** Turns the errors of a trial into warnings, except those that `known` has from the policy's text. */
export function describeTrialErrors(
  errors: readonly PolicyReason[],
  known: readonly string[],
): string[] {
  const messages = dedupeErrors(errors)
    .map(({ message }) => message)
    .filter(message => !known.some(warning => warning.startsWith(message)))
    .slice(0, MAX_ERRORS);
  return errors.some(({ code }) => code === IGNORED_ERROR_CODE)
    ? [...messages, STRICT_ADVICE]
    : messages;
}
