import { useState } from 'react';
import type { EnvironmentView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useEnvironments } from '../shared/hooks/useEnvironments';
import { getEntityName } from '../shared/format/format';
import { filterGaps } from '../shared/format/gaps';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, getLinkedValues } from './fieldProps';
import { Picker } from './Picker';

/** Keeps the environments in which the user may do what the form does. */
function filterUsable(
  environments: EnvironmentView[],
  { uiSchema, formData }: FieldProps<string>,
): EnvironmentView[] {
  const { requires } = uiSchema['ui:options'] ?? {};
  if (!requires) return environments;
  const isAllowed = (each: EnvironmentView) => each[requires] !== false;
  // With GitOps, people may apply pipelines nowhere, and open a pull request instead.
  if (requires === 'mayAddPipeline' && !environments.some(isAllowed))
    return environments;
  // A link's environment stays, or the picker would silently select another one.
  return environments.filter(
    each => isAllowed(each) || each.namespace === formData,
  );
}

/** Selects an environment of the chosen cluster. The value is its namespace. */
export const EnvironmentPicker = (props: FieldProps<string>) => {
  const t = useText();
  const { cluster } = getLinkedValues(props);
  const [opened] = useState({ cluster, namespace: props.formData });
  return (
    <Picker
      {...props}
      query={useEnvironments({})}
      labels={{
        title: t('fields.environment.title'),
        help: t('fields.environment.help'),
        failed: t('fields.environment.failed'),
      }}
      getOptions={({ items, incomplete, mayCreate }) => ({
        choices: filterUsable(
          items.filter(each => each.cluster === cluster),
          props,
        ).map(({ namespace, title, owner }) => ({
          value: namespace,
          title,
          detail: t('fields.environment.where', {
            namespace,
            owner: owner
              ? getEntityName(owner)
              : t('fields.environment.unowned'),
          }),
        })),
        waitsFor: cluster ? undefined : t('fields.environment.first'),
        emptyState: items.some(each => each.cluster === cluster)
          ? {
              title: t('fields.environment.forbidden'),
              text: t('fields.environment.forbiddenText'),
            }
          : {
              title: t('fields.environment.empty', { cluster: cluster ?? '' }),
              text: t(
                `fields.environment.${mayCreate === false ? 'emptyTextAsk' : 'emptyText'}`,
              ),
            },
        gone:
          opened.namespace &&
          opened.cluster === cluster &&
          filterGaps(incomplete, { cluster }).length === 0 &&
          !items.some(
            each =>
              each.cluster === cluster && each.namespace === opened.namespace,
          )
            ? t('fields.environment.gone', { namespace: opened.namespace })
            : undefined,
        gaps: filterGaps(incomplete, { cluster }),
      })}
    />
  );
};
