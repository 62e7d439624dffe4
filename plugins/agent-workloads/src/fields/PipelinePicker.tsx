import { useMayLaunch } from '../shared/hooks/useMayLaunch';
import { usePipelines } from '../shared/hooks/usePipelines';
import { gapsIn } from '../shared/format/gaps';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, placeOf } from './fieldProps';
import { Picker } from './Picker';
import { pipelinesIn } from './pipelinesIn';

/** Selects a pipeline of the chosen environment. The value is its name. */
export const PipelinePicker = (props: FieldProps<string>) => {
  const t = useText();
  const place = placeOf(props);
  const { cluster = '', namespace = '' } = place;
  const mayLaunch = useMayLaunch({ cluster, namespace });
  return (
    <Picker
      {...props}
      query={usePipelines()}
      own={{
        title: t('fields.pipeline.title'),
        failed: t('fields.pipeline.failed'),
      }}
      offer={({ items, incomplete }) => ({
        choices: (mayLaunch ? pipelinesIn(items, place) : []).map(
          ({ name, title, description, problems }) => ({
            value: name,
            title,
            detail:
              problems.length > 0
                ? `${t('launch.pipeline.problems')}: ${problems.join(' ')}`
                : description,
            disabled: problems.length > 0,
          }),
        ),
        waitsFor: namespace ? undefined : t('fields.pipeline.first'),
        nothing: mayLaunch
          ? {
              title: t('fields.pipeline.empty', { namespace }),
              text: t('fields.pipeline.emptyText'),
            }
          : {
              title: t('launch.refused.here', { namespace }),
              text: t('launch.refused.next'),
            },
        gaps: namespace ? gapsIn(incomplete, place) : [],
      })}
    />
  );
};
