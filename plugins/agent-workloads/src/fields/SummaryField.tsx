import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import { useEnvironment } from '../shared/hooks/useEnvironments';
import { useText } from '../shared/hooks/useText';
import { formatChangesTitle, listChangeWarnings } from './ChangeList';
import { NEW, readLinkedValues } from './fieldProps';
import { listSecretConflicts } from './findForbiddenChanges';
import { listRows, trimCommonLines } from './listChanges';
import { formatManagerNotice } from './managerNotice';
import { formatNewParameter } from './parameterChanges';
import { listRemovalEffects } from './RemovalField';
import { ReviewSummary } from './ReviewSummary';
import { useTitles } from './useTitles';
import { type ChangeOptions, useChanges } from './useChanges';
import { useDerivedValue } from './useDerivedValue';

/** The lines become part of the draft in the URL. */
const MAX_VALUE_LENGTH = 120;

type Props = FieldExtensionComponentProps<
  string[] | Record<string, unknown>,
  ChangeOptions & { removal?: boolean }
>;

/**
 * Renders nothing. The scaffolder's review can only show answers, so this field answers with what the template changes
 * or removes. As an object, it answers with readable forms of other answers.
 */
export function SummaryField(props: Props) {
  if (props.schema.type === 'object') return <ReviewSummary {...props} />;
  return props.uiSchema['ui:options']?.removal ? (
    <RemovalSummary {...props} />
  ) : (
    <ChangeSummary {...props} />
  );
}

function RemovalSummary(props: Props) {
  const t = useText();
  const linked = readLinkedValues(
    props.formContext?.formData,
    props.uiSchema['ui:options'],
  );
  const { data } = useEnvironment(linked);
  useDerivedValue(props, listRemovalEffects(t, linked.namespace ?? '', data));
  return null;
}

function ChangeSummary(props: Props) {
  const t = useText();
  const { query, answers, changes, effects, valueWarnings } = useChanges(props);
  const { existing, refusal } = query.data ?? {};
  // The review can open before the lookup ends, but only if the name is free.
  const isNew = query.data !== undefined || answers.basis === NEW;
  const notice = existing && formatManagerNotice(t, existing);
  const addTitles = useTitles([notice || '', refusal ?? '']);
  const shorten = (text: string) =>
    text.length > MAX_VALUE_LENGTH
      ? `${text.slice(0, MAX_VALUE_LENGTH)}…`
      : text || t('fields.changes.nothing');
  const listLines = () => {
    const parameters = listRows(answers.parameters).map(row =>
      shorten(formatNewParameter(t, row)),
    );
    if (refusal !== undefined)
      return [
        t('fields.changes.unreadable', { reason: addTitles(refusal) }),
        ...parameters,
      ];
    if (!existing) return isNew ? [t('fields.changes.new'), ...parameters] : [];
    const lines = [
      ...changes.map(({ title, before, after, sentence }) => {
        if (sentence) return shorten(sentence);
        const texts = trimCommonLines(before, after).map(shorten);
        return `${title}: ${texts.join(' → ')}`;
      }),
      ...listSecretConflicts(t, existing.form, answers),
      ...(existing.isOlder ? [t('fields.changes.renews')] : []),
      ...listChangeWarnings(t, {
        ...existing,
        changes,
        effects,
        valueWarnings,
      }),
    ];
    return lines.length > 0
      ? [formatChangesTitle(t, existing.form), ...lines]
      : [t('fields.changes.none')];
  };
  useDerivedValue(
    props,
    notice ? [addTitles(notice), ...listLines()] : listLines(),
  );
  return null;
}
