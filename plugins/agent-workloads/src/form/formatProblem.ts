import type { FieldProblem } from './fieldProblem';
import type { Text } from '../shared/hooks/useText';

/** Translates a problem of a field. */
export function formatProblem(
  t: Text,
  problem: FieldProblem | undefined,
): string | undefined {
  if (!problem) return undefined;
  switch (problem.key) {
    case 'said':
      return problem.text;
    case 'number':
    case 'range':
      return t(`launch.problem.${problem.key}`, {
        min: String(problem.min),
        max: String(problem.max),
      });
    case 'twoNumbers': {
      const [first, second] = problem.readings;
      return t('launch.problem.twoNumbers', { first, second });
    }
    case 'atLeast':
      return t('launch.problem.atLeast', { min: String(problem.min) });
    case 'atMost':
    case 'tooLong':
    case 'tooManyUrls':
    case 'tooMany':
      return t(`launch.problem.${problem.key}`, { max: String(problem.max) });
    default:
      return t(`launch.problem.${problem.key}`);
  }
}
