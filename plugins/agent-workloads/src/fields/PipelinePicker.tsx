import { RefText } from '../shared/components/RefText';
import { useListedEnvironment } from '../shared/hooks/useEnvironments';
import { filterGaps } from '../shared/format/gaps';
import { useText } from '../shared/hooks/useText';
import { type FieldProps, getLinkedValues } from './fieldProps';
import { Picker } from './Picker';
import { filterPipelines } from './filterPipelines';
import { useLinkedPipelines } from './useLinkedPipelines';

/** Selects a pipeline of the chosen environment. The value is its name. */
export const PipelinePicker = (props: FieldProps<string>) => {
  const t = useText();
  const linked = getLinkedValues(props);
  const { cluster = '', namespace = '' } = linked;
  const { mayLaunch = true, launchRefusal } =
    useListedEnvironment({ cluster, namespace }) ?? {};
  return (
    <Picker
      {...props}
      query={useLinkedPipelines(linked)}
      labels={{
        title: t('fields.pipeline.title'),
        failed: t('fields.pipeline.failed'),
      }}
      getOptions={({ items, incomplete }) => ({
        choices: (mayLaunch ? filterPipelines(items, linked) : [])
          .filter(({ isLauncher }) => isLauncher !== false)
          .map(({ name, title, description, problems }) => ({
            value: name,
            title,
            detail:
              problems.length > 0
                ? `${t('launch.pipeline.problems')}: ${problems.join(' ')}`
                : description,
            disabled: problems.length > 0,
          })),
        waitsFor: namespace ? undefined : t('fields.pipeline.first'),
        emptyState: mayLaunch
          ? {
              title: t('fields.pipeline.empty', { namespace }),
              text: t('fields.pipeline.emptyText'),
            }
          : {
              title: t('launch.refused.here', { namespace }),
              text: launchRefusal && <RefText text={launchRefusal} />,
            },
        gaps: namespace ? filterGaps(incomplete, linked) : [],
      })}
    />
  );
};
