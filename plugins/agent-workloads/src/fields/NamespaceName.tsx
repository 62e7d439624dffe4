import { Link } from '@backstage/core-components';
import TextField from '@material-ui/core/TextField';
import { Readable } from '../shared/components/Readable';
import { StatusLabel } from '../shared/components/StatusLabel';
import type { Tone } from '../shared/theme/tone';
import { useClusters } from '../shared/hooks/useClusters';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import {
  MAX_LENGTH,
  type NamespaceCheck,
  namespaceNameProblem,
  suggestNamespace,
} from './checkNamespace';
import { type FieldProps, frameOf, isChange, placeOf } from './fieldProps';
import { useNamespaceCheck } from './useNamespaceCheck';
import { useReveal } from './Fold';
import { useSuggestedName } from './useSuggestedName';

const TONES: Record<NamespaceCheck['state'], Tone> = {
  free: 'ok',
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
  const frame = frameOf(props, {
    title: t('fields.namespace.title'),
    help: t('fields.namespace.help'),
  });
  const { cluster, title = '' } = placeOf(props);
  const chosen = useClusters().data?.find(each => each.name === cluster);
  const allowed = chosen?.newNamespaces ?? [];
  const onEdit = useSuggestedName(
    props,
    chosen && (suggestNamespace(title, allowed, maxLength) ?? ''),
  );
  const invalid =
    name === '' ? undefined : namespaceNameProblem(name, maxLength);
  const problem =
    invalid && t(`fields.namespace.${invalid}`, { max: String(maxLength) });
  if (isChange(placeOf(props)))
    return (
      <Readable>
        <TextField
          {...frame}
          fullWidth
          value={name}
          helperText={t('fields.namespace.fixed')}
          InputProps={{ readOnly: true }}
        />
      </Readable>
    );
  return (
    <Readable>
      <TextField
        {...frame}
        fullWidth
        autoComplete="off"
        value={name}
        error={frame.error || problem !== undefined}
        helperText={
          problem ?? (
            <>
              {frame.helperText}{' '}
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
    </Readable>
  );
};

function LiveCheck(props: FieldProps<string> & { name: string }) {
  const { name: namespace } = props;
  const { cluster = '', owner, basis } = placeOf(props);
  const place = { cluster, namespace, owner, basis };
  const t = useText();
  const links = useLinks();
  const { state, detail = '' } = useNamespaceCheck(place) ?? {};
  useReveal(state === 'taken' || state === 'refused' || state === 'again');
  const waiting = cluster ? 'checking' : 'first';
  return (
    <>
      <StatusLabel plain sentence tone={state ? TONES[state] : 'idle'}>
        {t(`fields.namespace.${state ?? waiting}`, { cluster, detail })}
      </StatusLabel>
      {state === 'taken' && (
        <Link to={links.change({ cluster, namespace })}>
          {t('common.changeEnvironment')}
        </Link>
      )}
    </>
  );
}
