import { toErrorReason } from '../domain/rules/policyErrors';
import type { PolicyText, RegoEngine } from './RegoEngine';

const MAX_SEARCHES = 5;

/** Names the calls in a valid policy that can't work for any input. */
export async function listRegoWarnings(
  rego: RegoEngine,
  policy: PolicyText,
  signal: AbortSignal,
): Promise<string[]> {
  const constants = await rego.findInvalidConstants(policy, signal);
  const searches = policy.text.includes('marshal')
    ? await rego.findEscapedSearches(policy, signal)
    : [];
  return [
    ...constants.map(error => {
      const { message } = toErrorReason(error);
      return `${message} This argument can never work, so nothing is auto-approved until you correct it.`;
    }),
    ...searches
      .slice(0, MAX_SEARCHES)
      .map(
        ({ line, column }) =>
          `The search in ${policy.name}, line ${line}, column ${column} never finds <, > or &, because json.marshal escapes them. Search the field itself, or sprintf("%v", [value]).`,
      ),
  ];
}
