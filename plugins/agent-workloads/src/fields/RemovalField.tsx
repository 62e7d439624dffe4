import TextField from '@material-ui/core/TextField';
import Alert from '@material-ui/lab/Alert';
import type { EnvironmentDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { Readable } from '../shared/components/Readable';
import { useEnvironment } from '../shared/hooks/useEnvironments';
import { useText } from '../shared/hooks/useText';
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

function WhatEnds({ environment }: { environment: EnvironmentDetail }) {
  const t = useText();
  const { content, pipelines, bucket } = environment;
  if (!content)
    return <Alert severity="error">{t('fields.removal.refused')}</Alert>;
  const { waiting, running, schedules } = content;
  const texts = [
    waiting.length > 0 &&
      t('fields.removal.waiting', { names: waiting.join(', ') }),
    running > 0 && t('fields.removal.running', { count: running }),
    schedules.length > 0 &&
      t('fields.removal.schedules', { names: schedules.join(', ') }),
    pipelines.length > 0 &&
      t('fields.removal.pipelines', { names: pipelines.join(', ') }),
    bucket
      ? t('fields.removal.bucket', { bucket })
      : t('fields.removal.noBucket'),
  ].filter(text => text !== false);
  return (
    <Alert severity="warning" style={{ overflowWrap: 'anywhere' }}>
      {texts.map(text => (
        <div key={text}>{text}</div>
      ))}
    </Alert>
  );
}
