import { useRef } from 'react';
import { Link } from '@backstage/core-components';
import TextField from '@material-ui/core/TextField';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { StatusLabel } from '../shared/components/StatusLabel';
import type { Tone } from '../shared/theme/tone';
import { useClusters } from '../shared/hooks/useClusters';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import {
  MAX_LENGTH,
  type NamespaceCheck,
  getNamespaceNameProblem,
  suggestNamespace,
} from './checkNamespace';
import {
  type FieldProps,
  getTextFieldProps,
  isChange,
  getLinkedValues,
  UNREADABLE,
} from './fieldProps';
import { useNamespaceCheck } from './useNamespaceCheck';
import { useReveal } from './Fold';
import { useSuggestedName } from './useSuggestedName';
import { RefText } from '../shared/components/RefText';

export const TONES: Record<NamespaceCheck['state'], Tone> = {
  free: 'ok',
  unused: 'idle',
  again: 'waiting',
  taken: 'failed',
  refused: 'failed',
  unknown: 'waiting',
};

/** Name for a new environment. Checks while the user types whether the cluster would accept it. */
export const NamespaceName = (props: FieldProps<string>) => {
  const { formData: name = '', schema } = props;
  const { maxLength = MAX_LENGTH } = schema;
  const t = useText();
  const textFieldProps = getTextFieldProps(props, {
    title: t('fields.namespace.title'),
    help: t('fields.namespace.help'),
  });
  const { cluster, title = '' } = getLinkedValues(props);
  const chosen = useClusters().data?.find(each => each.name === cluster);
  const allowed = chosen?.newNamespaces ?? [];
  const onEdit = useSuggestedName(
    props,
    chosen && (suggestNamespace(title, allowed, maxLength) ?? ''),
  );
  const invalid =
    name === '' ? undefined : getNamespaceNameProblem(name, maxLength);
  const problem =
    invalid && t(`fields.namespace.${invalid}`, { max: String(maxLength) });
  if (isChange(getLinkedValues(props)))
    return (
      <AccessibleTheme>
        <TextField
          {...textFieldProps}
          fullWidth
          value={name}
          helperText={t('fields.namespace.fixed')}
          InputProps={{ readOnly: true }}
        />
      </AccessibleTheme>
    );
  return (
    <AccessibleTheme>
      <TextField
        {...textFieldProps}
        fullWidth
        autoComplete="off"
        value={name}
        error={textFieldProps.error || problem !== undefined}
        helperText={
          problem ?? (
            <>
              {textFieldProps.helperText}{' '}
              {allowed.length > 0 &&
                t('fields.namespace.allowed', { names: allowed.join(', ') })}
            </>
          )
        }
        FormHelperTextProps={{ error: problem !== undefined }}
        inputProps={{ spellCheck: false }}
        onChange={event => onEdit(event.target.value)}
      />
      <div aria-live="polite">
        {name !== '' && !invalid && <LiveCheck {...props} name={name} />}
      </div>
    </AccessibleTheme>
  );
};

function LiveCheck(props: FieldProps<string> & { name: string }) {
  const { name: namespace } = props;
  const { cluster = '', owner, basis, delivery } = getLinkedValues(props);
  // A name stays taken when the user turns out to be unable to read that environment's settings.
  const request = {
    cluster,
    namespace,
    owner,
    delivery,
    basis: basis === UNREADABLE ? undefined : basis,
  };
  const t = useText();
  const links = useLinks();
  const { state, detail = '' } = useNamespaceCheck(request) ?? {};
  // Choosing an owner repeats the check. The fold must not close meanwhile, when the user is about to correct the name.
  const hasProblem = useRef(false);
  if (state)
    hasProblem.current = !['free', 'unused', 'unknown'].includes(state);
  useReveal(hasProblem.current);
  const waiting = cluster ? 'checking' : 'first';
  return (
    <>
      <StatusLabel plain sentence tone={state ? TONES[state] : 'idle'}>
        <RefText
          text={t(`fields.namespace.${state ?? waiting}`, { cluster, detail })}
        />
      </StatusLabel>
      {state === 'taken' && (
        <Link to={links.change({ cluster, namespace })}>
          {t('common.changeEnvironment')}
        </Link>
      )}
    </>
  );
}
