import TextField from '@material-ui/core/TextField';
import Alert from '@material-ui/lab/Alert';
import type { EnvironmentDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { Readable } from '../shared/components/Readable';
import { useEnvironment } from '../shared/hooks/useEnvironments';
import { type Text, useText } from '../shared/hooks/useText';
import { type FieldProps, frameOf, placeOf } from './fieldProps';

/** Says what ends with the chosen environment, and asks for its name. */
export const RemovalField = (props: FieldProps<string>) => {
  const t = useText();
  const place = placeOf(props);
  const query = useEnvironment(place);
  return (
    <Readable>
      {place.namespace && (
        <div aria-live="polite" style={{ marginBottom: 16 }}>
          <Await
            query={query}
            failed={t('fields.removal.failed')}
            skeleton={96}
          >
            {environment => <WhatEnds environment={environment} />}
          </Await>
        </div>
      )}
      <TextField
        {...frameOf(props, { title: t('fields.removal.title') })}
        fullWidth
        autoComplete="off"
        value={props.formData ?? ''}
        inputProps={{ spellCheck: false }}
        // People copy a name with the blanks around it.
        onChange={event => props.onChange(event.target.value.trim())}
      />
    </Readable>
  );
};

/** What the removal does. Without `environment`, only the general warning. */
export function listRemovalEffects(
  t: Text,
  namespace: string,
  environment?: EnvironmentDetail,
): string[] {
  const warning = t('fields.removal.warning', { namespace });
  if (!environment?.content) return [warning];
  const { content, pipelines, dataLoss = [] } = environment;
  const { waiting, running, schedules } = content;
  return [
    warning,
    waiting.length > 0 &&
      t('fields.removal.waiting', { names: waiting.join(', ') }),
    running > 0 && t('fields.removal.running', { count: running }),
    schedules.length > 0 &&
      t('fields.removal.schedules', { names: schedules.join(', ') }),
    pipelines.length > 0 &&
      t('fields.removal.pipelines', { names: pipelines.join(', ') }),
    ...dataLoss,
  ].filter(text => text !== false);
}

function WhatEnds({ environment }: { environment: EnvironmentDetail }) {
  const t = useText();
  if (!environment.content)
    return <Alert severity="error">{t('fields.removal.refused')}</Alert>;
  const texts = listRemovalEffects(t, environment.namespace, environment);
  return (
    <Alert severity="warning" style={{ overflowWrap: 'anywhere' }}>
      {texts.map(text => (
        <div key={text}>{text}</div>
      ))}
    </Alert>
  );
}
