import { StatusLabel } from '../shared/components/StatusLabel';
import { useClusters } from '../shared/hooks/useClusters';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, isChange, getLinkedValues } from './fieldProps';
import { Picker } from './Picker';

/** Selects a cluster. The value is its name. An only cluster is shown only if it's unreachable. */
export const ClusterPicker = (props: FieldProps<string>) => {
  const t = useText();
  const query = useClusters();
  const { data, error } = query;
  return (
    <Picker
      {...props}
      disabled={props.disabled || isChange(getLinkedValues(props))}
      query={query}
      isHidden={data ? data.length === 1 && data[0]?.healthy : !error}
      labels={{
        title: t('fields.cluster.title'),
        failed: t('fields.cluster.failed'),
      }}
      getOptions={clusters => {
        const chosen = clusters.find(({ name }) => name === props.formData);
        const { message = t('fields.cluster.unhealthyDefault') } = chosen ?? {};
        return {
          choices: clusters.map(({ name, healthy }) => ({
            value: name,
            title: name,
            detail: (
              <StatusLabel plain tone={healthy ? 'ok' : 'failed'}>
                {t(`fields.cluster.${healthy ? 'healthy' : 'unhealthy'}`)}
              </StatusLabel>
            ),
          })),
          emptyState: {
            title: t('fields.cluster.empty'),
            text: t('fields.cluster.emptyText'),
          },
          help:
            chosen && !chosen.healthy
              ? t('fields.cluster.unhealthyHelp', { message })
              : undefined,
        };
      }}
    />
  );
};
