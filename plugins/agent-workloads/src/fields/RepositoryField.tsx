import { configApiRef, useApi } from '@backstage/core-plugin-api';
import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import { useClusters } from '../shared/hooks/useClusters';
import { type FormSources, readLinkedValues } from './fieldProps';
import { useDerivedValue } from './useDerivedValue';

/** Asks for a repository on a GitHub or GitLab host in `integrations`, unless the platform names one for the cluster. */
export const RepositoryField = (
  props: FieldExtensionComponentProps<string, FormSources>,
) => {
  const { uiSchema, registry, formContext, formData } = props;
  const options = uiSchema['ui:options'] ?? {};
  const config = useApi(configApiRef);
  const { cluster } = readLinkedValues(formContext?.formData, options);
  const { data, error } = useClusters();
  const isNamed =
    formContext?.formData?.delivery !== 'repository' &&
    data?.find(({ name }) => name === cluster)?.hasRepository;
  // An answer for another cluster or delivery would take precedence over the platform's repository.
  useDerivedValue(props, isNamed ? undefined : formData);
  const Field = registry.fields.RepoUrlPicker ?? registry.fields.StringField;
  if (isNamed || !(data || error) || !Field) return null;
  const hosts = ['github', 'gitlab'].flatMap(provider =>
    (config.getOptionalConfigArray(`integrations.${provider}`) ?? []).map(
      entry => entry.getOptionalString('host') ?? `${provider}.com`,
    ),
  );
  const allowedHosts = hosts.length > 0 ? hosts : ['github.com'];
  const { 'ui:field': _, ...standard } = uiSchema;
  return (
    <Field
      {...props}
      uiSchema={{ ...standard, 'ui:options': { allowedHosts, ...options } }}
    />
  );
};
