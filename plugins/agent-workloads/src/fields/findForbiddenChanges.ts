import type { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../shared/hooks/useText';
import { isEqual } from '../shared/isEqual';
import type { Answers } from './listChanges';

/** Anybody can propose a change in a pull request. */
export const isApplied = ({ delivery }: Answers): boolean =>
  delivery !== 'pullRequest';

/** Says, by field, why the backend would refuse an answer. */
export function findForbiddenChanges(
  t: Text,
  form: TemplateForm | undefined,
  answers: Answers,
): Map<string, string> {
  const problems = new Map<string, string>();
  if (!form || !isApplied(answers)) return problems;
  for (const field of form.lockedFields ?? [])
    if (!isEqual(answers[field], form.answers[field]))
      problems.set(field, t('fields.changes.lockedField'));
  for (const field of form.cappedFields ?? []) {
    const max = Number(form.answers[field]);
    if (Number(answers[field] ?? Infinity) > max)
      problems.set(
        field,
        t('fields.changes.cappedField', { max: String(max) }),
      );
  }
  return problems;
}
