import TextField from '@material-ui/core/TextField';
import Alert from '@material-ui/lab/Alert';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useClusters } from '../shared/hooks/useClusters';
import { useText } from '../shared/hooks/useText';
import { suggestArgoNamespace } from './checkArgoNamespace';
import {
  type FieldProps,
  getLinkedValues,
  getTextFieldProps,
} from './fieldProps';
import { TONES } from './NamespaceName';
import { useArgoNamespaceCheck } from './useArgoNamespaceCheck';
import { useSuggestedName } from './useSuggestedName';

/** The name of a new Argo namespace. It follows the title, and fits the cluster's first pattern. */
export const ArgoNamespaceName = (props: FieldProps<string>) => {
  const { formData: namespace = '' } = props;
  const t = useText();
  const { cluster = '', owner, title = '' } = getLinkedValues(props);
  const patterns = useClusters().data?.find(
    ({ name }) => name === cluster,
  )?.namespacePatterns;
  const onEdit = useSuggestedName(
    props,
    patterns?.[0] && suggestArgoNamespace(title, patterns[0]),
  );
  const { state, detail = '' } =
    useArgoNamespaceCheck({ cluster, namespace, owner }) ?? {};
  return (
    <AccessibleTheme>
      <TextField
        {...getTextFieldProps(props, {
          title: t('fields.namespace.title'),
          help: patterns?.length
            ? t('fields.namespace.allowed', { names: patterns.join(', ') })
            : undefined,
        })}
        fullWidth
        autoComplete="off"
        value={namespace}
        inputProps={{ spellCheck: false }}
        onChange={event => onEdit(event.target.value)}
      />
      <div aria-live="polite">
        {patterns?.length === 0 ? (
          <Alert severity="warning">
            {t('fields.namespace.noPattern', { cluster })}
          </Alert>
        ) : (
          state && (
            <StatusLabel plain sentence tone={TONES[state]}>
              {t(
                `fields.namespace.${state === 'again' ? 'unfinished' : state}`,
                { cluster, detail },
              )}
            </StatusLabel>
          )
        )}
      </div>
    </AccessibleTheme>
  );
};
