import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import type { CopiedRun } from './copyDefaults';
import { listOmittedParameters } from './omittedParameters';
import { RefText } from '../shared/components/RefText';

/** Says which run of a job filled in the form, and what a launch can't take over from it. */
export const OmittedValues = (props: {
  run: CopiedRun;
  pipeline: PipelineView;
  usesDefaults: boolean;
  onUseDefaults(usesDefaults: boolean): void;
}) => {
  const { run, pipeline, usesDefaults, onUseDefaults } = props;
  const t = useText();
  const name = run.external?.workflowName ?? run.name;
  if (!run.copy)
    return (
      <Notice severity="warning">
        <RefText
          text={t('launch.outside.failed', {
            name,
            reason: run.copyProblem ?? '',
          })}
        />
      </Notice>
    );
  const { omitted, omittedSettings: settings } = run.copy;
  const reasons = new Set(omitted.map(({ reason }) => reason));
  const items: string[] = [...reasons].map(reason =>
    t(`launch.outside.reason.${reason}`, {
      names: omitted
        .filter(each => each.reason === reason)
        .map(each => each.name)
        .join(', '),
      problem: run.parametersProblem ?? '',
    }),
  );
  if (run.external && !settings)
    items.push(t('launch.outside.unknownSettings'));
  if (settings?.length)
    items.push(t('launch.outside.settings', { names: settings.join(', ') }));
  if (items.length === 0)
    return <Notice severity="info">{t('launch.outside.all', { name })}</Notice>;
  const asked = listOmittedParameters(run, pipeline);
  return (
    <>
      <Notice
        severity="warning"
        title={t('launch.outside.title', { name })}
        items={items.map(text => (
          <RefText text={text} />
        ))}
      />
      {asked.some(({ required }) => !required) && (
        <FormControlLabel
          label={t('launch.outside.useDefaults')}
          control={
            <Checkbox
              color="primary"
              checked={usesDefaults}
              onChange={(_, checked) => onUseDefaults(checked)}
            />
          }
        />
      )}
    </>
  );
};
