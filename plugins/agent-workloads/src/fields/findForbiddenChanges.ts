import type { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Text } from '../shared/hooks/useText';
import { isEqual } from '../shared/isEqual';
import type { Answers } from './listChanges';

/** Anybody can propose a change in a pull request. */
export const isApplied = ({ delivery }: Answers): boolean =>
  delivery !== 'pullRequest';

/** The task refuses these with every delivery. */
export function listSecretConflicts(
  t: Text,
  form: TemplateForm,
  answers: Answers,
): string[] {
  if (!answers.readSecrets) return [];
  return (form.secretUses ?? []).flatMap(({ secret, template, beforeGate }) => {
    const [wasListed, isListed] = [form.answers, answers].map(
      ({ readSecrets }) =>
        Array.isArray(readSecrets) && readSecrets.includes(secret),
    );
    if (isListed === wasListed || isListed === beforeGate) return [];
    const key = beforeGate ? 'secretInUse' : 'secretGated';
    return t(`fields.changes.${key}`, { secret, template });
  });
}

/** Says, by field, why the backend would refuse an answer. */
export function findForbiddenChanges(
  t: Text,
  form: TemplateForm | undefined,
  answers: Answers,
): Map<string, string> {
  const problems = new Map<string, string>();
  if (!form) return problems;
  const conflicts = listSecretConflicts(t, form, answers);
  if (conflicts.length > 0) problems.set('readSecrets', conflicts.join(' '));
  if (!isApplied(answers)) return problems;
  const explain = (advice: string) =>
    form.refusal ? `${form.refusal}. ${advice}` : advice;
  for (const field of form.lockedFields ?? [])
    if (!isEqual(answers[field], form.answers[field]))
      problems.set(field, explain(t('fields.changes.lockedField')));
  for (const field of form.cappedFields ?? []) {
    const max = Number(form.answers[field]);
    if (Number(answers[field] ?? Infinity) > max)
      problems.set(
        field,
        explain(t('fields.changes.cappedField', { max: String(max) })),
      );
  }
  return problems;
}
