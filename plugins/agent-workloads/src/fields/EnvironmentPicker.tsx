import { useEnvironments } from '../shared/hooks/useEnvironments';
import { entityName } from '../shared/format/format';
import { gapsIn } from '../shared/format/gaps';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, placeOf } from './fieldProps';
import { Picker } from './Picker';

/** Selects an environment of the chosen cluster. The value is its namespace. */
export const EnvironmentPicker = (props: FieldProps<string>) => {
  const t = useText();
  const { cluster } = placeOf(props);
  return (
    <Picker
      {...props}
      query={useEnvironments()}
      own={{
        title: t('fields.environment.title'),
        help: t('fields.environment.help'),
        failed: t('fields.environment.failed'),
      }}
      offer={({ items, incomplete }) => ({
        choices: items
          .filter(each => each.cluster === cluster)
          .map(({ namespace, title, owner }) => ({
            value: namespace,
            title,
            detail: t('fields.environment.where', {
              namespace,
              owner: owner
                ? entityName(owner)
                : t('fields.environment.unowned'),
            }),
          })),
        waitsFor: cluster ? undefined : t('fields.environment.first'),
        nothing: {
          title: t('fields.environment.empty', { cluster: cluster ?? '' }),
          text: t('fields.environment.emptyText'),
        },
        gaps: gapsIn(incomplete, { cluster }),
      })}
    />
  );
};
