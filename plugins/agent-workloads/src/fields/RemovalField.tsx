import TextField from '@material-ui/core/TextField';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import {
  type EnvironmentDetail,
  LOG_WAIT_MINUTES,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { useEnvironment } from '../shared/hooks/useEnvironments';
import { type Text, useText } from '../shared/hooks/useText';
import {
  type FieldProps,
  getTextFieldProps,
  getLinkedValues,
} from './fieldProps';
import { RefText } from '../shared/components/RefText';

/** Lists the effects of removing the environment, and asks for its name as confirmation. */
export const RemovalField = (props: FieldProps<string>) => {
  const t = useText();
  const linked = getLinkedValues(props);
  const query = useEnvironment(linked);
  return (
    <AccessibleTheme>
      {linked.namespace && (
        <div aria-live="polite" style={{ marginBottom: 16 }}>
          <Await
            query={query}
            errorTitle={t('fields.removal.failed')}
            skeleton={96}
          >
            {environment => <RemovalEffects environment={environment} />}
          </Await>
        </div>
      )}
      <TextField
        {...getTextFieldProps(props, { title: t('fields.removal.title') })}
        fullWidth
        autoComplete="off"
        value={props.formData ?? ''}
        inputProps={{ spellCheck: false }}
        // A pasted name often has surrounding whitespace.
        onChange={event => props.onChange(event.target.value.trim())}
      />
    </AccessibleTheme>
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
  const {
    content,
    pipelines,
    managedBy,
    filesToDelete,
    dataLoss = [],
  } = environment;
  const { waiting, running, schedules } = content;
  return [
    managedBy !== undefined && t('fields.removal.managed', { managedBy }),
    filesToDelete ?? false,
    warning,
    waiting.length > 0 &&
      t('fields.removal.waiting', { names: waiting.join(', ') }),
    running > 0 && t('fields.removal.running', { count: running }),
    waiting.length + running > 0 &&
      t('control.loss.removal', { minutes: String(LOG_WAIT_MINUTES) }),
    schedules.length > 0 &&
      t('fields.removal.schedules', { names: schedules.join(', ') }),
    pipelines.length > 0 &&
      t('fields.removal.pipelines', { names: pipelines.join(', ') }),
    ...dataLoss,
  ].filter(text => typeof text === 'string');
}

function RemovalEffects({ environment }: { environment: EnvironmentDetail }) {
  const t = useText();
  if (environment.removeRefusal)
    return (
      <Alert severity="error">
        <RefText text={environment.removeRefusal} />
      </Alert>
    );
  const { managedBy, ...rest } = environment;
  const texts = listRemovalEffects(t, environment.namespace, rest);
  return (
    <Alert severity="warning" style={{ overflowWrap: 'anywhere' }}>
      {managedBy !== undefined && (
        <AlertTitle>
          <strong>{t('fields.removal.managed', { managedBy })}</strong>
        </AlertTitle>
      )}
      {texts.map(text => (
        <div key={text}>{text}</div>
      ))}
    </Alert>
  );
}
