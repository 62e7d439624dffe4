import { useState } from 'react';
import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import FormLabel from '@material-ui/core/FormLabel';
import Alert from '@material-ui/lab/Alert';
import { Await } from '../shared/components/Await';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { useText } from '../shared/hooks/useText';
import { ChangeList } from './ChangeList';
import { EnvironmentHints } from './EnvironmentHints';
import {
  isChange,
  isVersion,
  LOADING,
  NEW,
  readLinkedValues,
  TAKEN,
  UNCONFIRMED,
  UNREAD,
  UNREADABLE,
} from './fieldProps';
import { type ChangeOptions, useChanges } from './useChanges';
import { useDerivedValue } from './useDerivedValue';
import { toTargetKey } from './useExistingResource';
import { RefText } from '../shared/components/RefText';

/** Previews the form's changes. The value is the version that the user reviewed, or "new". */
export const ChangesField = (
  props: FieldExtensionComponentProps<string, ChangeOptions>,
) => {
  const { schema, formData, registry } = props;
  const options: ChangeOptions = props.uiSchema['ui:options'] ?? {};
  const {
    pipelineField,
    namespaceField = 'namespace',
    dataFields = [],
  } = options;
  const isPipeline = pipelineField !== undefined;
  const t = useText();
  const {
    query,
    answers,
    unused,
    changes,
    effects,
    valueWarnings,
    isChecking,
  } = useChanges(props);
  const { existing, refusal } = query.data ?? {};
  const linked = readLinkedValues(answers, options);
  const [opened] = useState({ ...linked, basis: formData });
  const target = toTargetKey(linked, isPipeline);
  const isSameTarget = target === toTargetKey(opened, isPipeline);
  // Otherwise an earlier page has checked the name.
  const isNamedHere =
    (pipelineField ?? namespaceField) in (registry.rootSchema.properties ?? {});
  // Only a form that was opened for it changes what exists. Typing its name or Start Over after creating it doesn't.
  const isTaken =
    isNamedHere &&
    existing !== undefined &&
    !(isSameTarget && isChange(opened));
  const losses = changes.filter(({ field }) => dataFields.includes(field));
  const losesData = losses.length > 0;
  // After a reload, an unconfirmed form no longer knows its version.
  const needsConfirmation =
    losesData || (isChange(opened) && opened.basis !== existing?.form.basis);
  const isOutdated =
    isVersion(opened.basis) && opened.basis !== existing?.form.basis;
  // A confirmation doesn't cover losses that are added after it.
  const [confirmed, setConfirmed] = useState<string>();
  const toConfirm = JSON.stringify(losses);
  const isConfirmed = confirmed === toConfirm;
  const findValue = () => {
    if (isTaken) return TAKEN;
    if (isChecking) return LOADING;
    if (existing)
      return needsConfirmation && !isConfirmed
        ? UNCONFIRMED
        : existing.form.basis;
    if (query.data) return refusal === undefined ? NEW : UNREADABLE;
    if (!isNamedHere) return UNREAD;
    // The page's other fields must go on treating this as a change.
    if (isSameTarget && isChange(opened)) return LOADING;
    return query.error ? UNREAD : NEW;
  };
  const value = findValue();
  useDerivedValue(props, value);
  if (isTaken) return null;
  const hints = !isPipeline && target && (
    <EnvironmentHints
      answers={answers}
      unused={unused}
      before={existing?.form.answers}
      kept={existing?.form.values}
    />
  );
  const earlierRuns = query.data?.hasEarlierRuns && (
    <Alert severity="warning">{t('fields.changes.earlier')}</Alert>
  );
  if (isNamedHere && value === NEW)
    return (
      <AccessibleTheme>
        {earlierRuns}
        {hints}
      </AccessibleTheme>
    );
  return (
    <AccessibleTheme>
      <FormLabel>{schema.title ?? t('fields.changes.title')}</FormLabel>
      <Await
        // A list that looks complete would invite a review that has to wait.
        query={isChecking && !effects ? { ...query, data: undefined } : query}
        errorTitle={t('fields.changes.failed')}
        skeleton={56}
      >
        {() =>
          existing ? (
            <>
              <ChangeList
                {...existing}
                changes={changes}
                effects={effects}
                valueWarnings={valueWarnings}
              />
              {isOutdated && (
                <Alert severity="warning">{t('fields.changes.outdated')}</Alert>
              )}
              {needsConfirmation && (
                <FormControlLabel
                  control={
                    <Checkbox
                      color="primary"
                      checked={isConfirmed}
                      onChange={(_, checked) =>
                        setConfirmed(checked ? toConfirm : undefined)
                      }
                    />
                  }
                  label={t(
                    losesData
                      ? 'fields.changes.confirm'
                      : 'fields.changes.confirmUndo',
                  )}
                />
              )}
            </>
          ) : (
            <>
              {refusal === undefined ? (
                <Alert severity="success">{t('fields.changes.new')}</Alert>
              ) : (
                <Alert severity="warning">
                  <RefText
                    text={t('fields.changes.unreadable', { reason: refusal })}
                  />
                </Alert>
              )}
              {earlierRuns}
            </>
          )
        }
      </Await>
      {hints}
    </AccessibleTheme>
  );
};
