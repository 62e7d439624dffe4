import { useState } from 'react';
import FormHelperText from '@material-ui/core/FormHelperText';
import { useClusters } from '../shared/hooks/useClusters';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, getLinkedValues } from './fieldProps';
import { useReveal } from './Fold';
import { useArgoNamespaceCheck } from './useArgoNamespaceCheck';
import { useDerivedValue } from './useDerivedValue';
import { RefText } from '../shared/components/RefText';
import { Notice } from '../shared/components/Notice';

/**
 * The standard choice, but without `apply` if Backstage can't create the namespace for this user. Where the cluster
 * names a repository, a pull request replaces that default.
 */
export const ArgoNamespaceDelivery = (props: FieldProps<string>) => {
  const { formData, registry, uiSchema } = props;
  const t = useText();
  const linked = getLinkedValues(props);
  const { state, applyProblem: problem } = useArgoNamespaceCheck(linked) ?? {};
  // After Back or a reload, the form has a name, and the delivery may be the user's choice.
  const [isDefault, setDefault] = useState(
    formData === 'apply' && !linked.namespace,
  );
  const cluster = useClusters().data?.find(
    ({ name }) => name === linked.cluster,
  );
  const hasBase = cluster?.hasRepository === true;
  // Only `apply` finishes a namespace that an earlier attempt has left.
  const suggested = hasBase && state !== 'again' ? 'pullRequest' : 'apply';
  const wanted = isDefault ? suggested : formData;
  const fallback = hasBase ? 'pullRequest' : 'show';
  const delivery = problem && wanted === 'apply' ? fallback : wanted;
  useDerivedValue(props, delivery);
  useReveal(problem !== undefined || (hasBase && delivery !== 'pullRequest'));
  const Field = registry.fields.StringField;
  const { 'ui:field': _, ...standard } = uiSchema;
  return Field ? (
    <>
      {problem && (
        <Notice severity="info" gutterBottom>
          <RefText text={`${problem}.`} />
        </Notice>
      )}
      <Field
        {...props}
        onChange={(...change) => {
          setDefault(false);
          props.onChange(...change);
        }}
        uiSchema={{ ...standard, 'ui:enumDisabled': problem ? ['apply'] : [] }}
      />
      {hasBase && (
        <FormHelperText>{t('fields.namespace.baseOnlyInGit')}</FormHelperText>
      )}
    </>
  ) : null;
};
