import type { PolicyReason } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { dedupeErrors } from '../../../core/domain/rules/policyErrors';

const MAX_ERRORS = 5;

/** Turns the errors of a trial into warnings, except those that `known` has from the policy's text. */
export function describeTrialErrors(
  errors: readonly PolicyReason[],
  known: readonly string[],
): string[] {
  return dedupeErrors(errors)
    .map(({ message }) => message)
    .filter(message => !known.some(warning => warning.startsWith(message)))
    .slice(0, MAX_ERRORS);
}
