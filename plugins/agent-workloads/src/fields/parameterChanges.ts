import type { Text } from '../shared/hooks/useText';
import { isEqual } from '../shared/isEqual';
import { type Answers, type Change, listRows } from './listChanges';

const TYPES = ['text', 'number', 'choice', 'yesNo'] as const;

/** A row keeps the answers of the types that it had before, which have no effect. */
function describeParameter(t: Text, row: Answers) {
  const type = TYPES.find(each => each === row.type) ?? 'text';
  const yesNo = t(row.yes ? 'fields.changes.yes' : 'fields.changes.no');
  const choices = String(row.choices ?? '')
    .split('\n')
    .map(choice => choice.trim())
    .filter(Boolean);
  const defaults = {
    text: row.text,
    number: row.number,
    choice: choices[0],
    yesNo,
  };
  const value = String(defaults[type] ?? '');
  const need = type === 'text' && row.optional ? 'optional' : 'required';
  const text = [
    t(`fields.changes.parameter.${type}`),
    value
      ? t('fields.changes.parameter.default', { value })
      : t(`fields.changes.parameter.${need}`),
    ...(type === 'choice' ? choices.slice(1) : []).map(choice =>
      t('fields.changes.parameter.or', { choice }),
    ),
  ].join(', ');
  return { type, value, text };
}

export const formatNewParameter = (t: Text, row: Answers): string =>
  t('fields.changes.parameter.added', {
    name: String(row.name ?? ''),
    details: describeParameter(t, row).text,
  });

/** Rewords a change to a pipeline's parameters. Returns nothing if other changes already say it. */
export function rewordParameterChange(
  t: Text,
  change: Change,
  answers: readonly [Answers, Answers],
): Change[] {
  const { field, row: name } = change;
  const lists = answers.map(each => listRows(each[field]));
  if (name === undefined) {
    const names = lists.map(rows => rows.map(row => row.name));
    const [oldOrder, newOrder] = names.map(list =>
      list.filter(each => names.every(other => other.includes(each))),
    );
    return isEqual(oldOrder, newOrder) ? [] : [change];
  }
  const [old, next] = lists.map(rows => rows.find(row => row.name === name));
  if (!old)
    return next ? [{ ...change, sentence: formatNewParameter(t, next) }] : [];
  if (!next)
    return [
      { ...change, sentence: t('fields.changes.parameter.removed', { name }) },
    ];
  const [a, b] = [describeParameter(t, old), describeParameter(t, next)];
  if (a.text === b.text) return [change];
  const title = t('fields.changes.parameter.defaultOf', { name });
  return a.type === b.type && a.type !== 'choice' && a.value && b.value
    ? [{ field, title, before: a.value, after: b.value }]
    : [{ ...change, before: a.text, after: b.text }];
}
