import { useEffect, useState } from 'react';
import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import FormLabel from '@material-ui/core/FormLabel';
import Alert from '@material-ui/lab/Alert';
import { Await } from '../shared/components/Await';
import { Readable } from '../shared/components/Readable';
import { useText } from '../shared/hooks/useText';
import { ChangeList } from './ChangeList';
import { EnvironmentHints } from './EnvironmentHints';
import { isVersion, UNCONFIRMED, UNREAD } from './fieldProps';
import { type ChangeOptions, useChanges } from './useChanges';

/** The task applies nothing then. It can still open a pull request. */
const UNREADABLE = 'unreadable';

/** The value for something that does not exist yet. */
const NEW = 'new';

/** Says what the form changes. The value is the version of what the user saw, or "new". */
export const ChangesField = (
  props: FieldExtensionComponentProps<string, ChangeOptions>,
) => {
  const { schema, formData, onChange } = props;
  const { pipelineField, dataFields = [] } = props.uiSchema['ui:options'] ?? {};
  const t = useText();
  const [isConfirmed, setConfirmed] = useState(false);
  const [opened] = useState(formData);
  const { query, answers, unused, changes } = useChanges(props);
  const { existing, refusal } = query.data ?? {};
  const losesData = changes.some(({ field }) => dataFields.includes(field));
  const isOutdated =
    existing !== undefined &&
    isVersion(opened) &&
    opened !== existing.form.basis;
  const needsYes = losesData || isOutdated;
  const basis = query.data ? existing?.form.basis ?? NEW : UNREAD;
  const seen = refusal === undefined ? basis : UNREADABLE;
  const value = needsYes && !isConfirmed ? UNCONFIRMED : seen;
  // After every render: if two fields change at the same time, one change gets lost in the form.
  useEffect(() => {
    if (formData !== value) onChange(value);
  });
  return (
    <Readable>
      <FormLabel>{schema.title ?? t('fields.changes.title')}</FormLabel>
      <Await query={query} failed={t('fields.changes.failed')} skeleton={56}>
        {({ hasEarlierRuns }) =>
          existing ? (
            <>
              <ChangeList {...existing} changes={changes} />
              {isOutdated && (
                <Alert severity="warning">{t('fields.changes.outdated')}</Alert>
              )}
              {needsYes && (
                <FormControlLabel
                  control={
                    <Checkbox
                      color="primary"
                      checked={isConfirmed}
                      onChange={(_, checked) => setConfirmed(checked)}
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
                  {t('fields.changes.unreadable', { reason: refusal })}
                </Alert>
              )}
              {hasEarlierRuns && (
                <Alert severity="warning">{t('fields.changes.earlier')}</Alert>
              )}
            </>
          )
        }
      </Await>
      {pipelineField === undefined && (
        <EnvironmentHints
          answers={answers}
          unused={unused}
          before={existing?.form.answers}
          kept={existing?.form.values}
        />
      )}
    </Readable>
  );
};
