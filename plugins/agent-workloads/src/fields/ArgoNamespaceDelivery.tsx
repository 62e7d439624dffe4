import FormHelperText from '@material-ui/core/FormHelperText';
import { useClusters } from '../shared/hooks/useClusters';
import { type FieldProps, getLinkedValues } from './fieldProps';
import { useReveal } from './Fold';
import { useArgoNamespaceCheck } from './useArgoNamespaceCheck';
import { useDerivedValue } from './useDerivedValue';

/** The standard choice, but without `apply` if Backstage can't create the namespace for this user. */
export const ArgoNamespaceDelivery = (props: FieldProps<string>) => {
  const { formData, registry, uiSchema } = props;
  const linked = getLinkedValues(props);
  const problem = useArgoNamespaceCheck(linked)?.applyProblem;
  const cluster = useClusters().data?.find(
    ({ name }) => name === linked.cluster,
  );
  const fallback = cluster?.hasRepository ? 'pullRequest' : 'show';
  useDerivedValue(props, problem && formData === 'apply' ? fallback : formData);
  useReveal(problem !== undefined);
  const Field = registry.fields.StringField;
  const { 'ui:field': _, ...standard } = uiSchema;
  return Field ? (
    <>
      <Field
        {...props}
        uiSchema={{ ...standard, 'ui:enumDisabled': problem ? ['apply'] : [] }}
      />
      {problem && <FormHelperText>{problem}.</FormHelperText>}
    </>
  ) : null;
};
