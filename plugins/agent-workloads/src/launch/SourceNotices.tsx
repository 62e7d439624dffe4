import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../shared/components/Notice';
import { RefText } from '../shared/components/RefText';
import { useText } from '../shared/hooks/useText';
import { isJob } from '../shared/isJob';
import type { LaunchSource } from './launchJob';

/** What users should know about the run, schedule or batch that the form starts from. */
export const SourceNotices = (props: {
  source: LaunchSource;
  pipeline?: PipelineView;
  owners: readonly string[];
}) => {
  const { source, pipeline, owners } = props;
  const { schedule, batch } = source;
  const earlier =
    source.earlier && isJob(source.earlier) ? undefined : source.earlier;
  const t = useText();
  return (
    <>
      {schedule?.owner &&
        !pipeline?.connected &&
        !owners.includes(schedule.owner) && (
          <Notice severity="warning">
            <RefText
              text={t('schedule.change.owner', { owner: schedule.owner })}
            />
          </Notice>
        )}
      {earlier?.spec.resources !== undefined && (
        <Notice severity="info">{t('launch.notCopied')}</Notice>
      )}
      {/* For a workload in the cluster, the backend names the defaults that have changed. */}
      {earlier?.archived && earlier.parametersProblem && (
        <Notice severity="warning">
          <RefText
            text={t('launch.defaultsNotCopied', {
              reason: earlier.parametersProblem,
            })}
          />
        </Notice>
      )}
      {batch?.canControl && (
        <Notice severity="info">{t('batch.editNotice')}</Notice>
      )}
    </>
  );
};
