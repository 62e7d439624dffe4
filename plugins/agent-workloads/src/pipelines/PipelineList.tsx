import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { EnvironmentSection } from './EnvironmentSection';
import { lacksPermission, type PipelineGroup } from './groupPipelines';
import { PipelineTable } from './PipelineTable';
import {
  type ActivityQuery,
  usePipelineActivity,
} from '../shared/hooks/usePipelineActivity';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { GapNotice } from '../shared/components/GapNotice';
import { Muted } from '../shared/components/Muted';
import { Section } from '../shared/components/Section';
import { filterGaps } from '../shared/format/gaps';
import { useText } from '../shared/hooks/useText';
import { isEqual } from '../shared/isEqual';

/** One page of environments and connected namespaces with their pipelines. */
export function PipelineList(props: {
  groups: readonly PipelineGroup[];
  gaps: readonly Gap[];
}) {
  const t = useText();
  const activity = usePipelineActivity(
    props.groups.flatMap(group => group.pipelines),
  );
  const gaps = [...props.gaps, ...(activity.data?.incomplete ?? [])].filter(
    (gap, index, all) => all.findIndex(other => isEqual(gap, other)) === index,
  );
  return (
    <>
      <GapNotice title={t('fields.gaps')} gaps={gaps} />
      {activity.error && (
        <ErrorAlert
          title={t('pipelines.activity.failed')}
          error={activity.error}
          severity="warning"
          gutterBottom
          onRetry={activity.refetch}
        />
      )}
      {props.groups.map(group => (
        <Group
          key={`${group.cluster}/${group.namespace}`}
          group={group}
          activity={activity}
          isComplete={filterGaps(props.gaps, group).length === 0}
        />
      ))}
    </>
  );
}

function Group(props: {
  group: PipelineGroup;
  activity: ActivityQuery;
  isComplete: boolean;
}) {
  const { cluster, namespace, environment, pipelines, title } = props.group;
  const t = useText();
  const content =
    pipelines.length > 0 ? (
      <PipelineTable group={props.group} activity={props.activity} />
    ) : (
      <Muted as="div" style={{ padding: '4px 16px 16px' }}>
        {t(props.isComplete ? 'pipelines.none' : 'launch.pipeline.failed')}
      </Muted>
    );
  if (environment)
    return (
      <EnvironmentSection environment={environment}>
        {content}
      </EnvironmentSection>
    );
  const isConnected = pipelines.some(({ connected }) => connected);
  return (
    <Section
      flush
      title={title}
      aside={
        <Muted>
          {isConnected
            ? t(
                title === namespace
                  ? 'pipelines.connected'
                  : 'pipelines.connectedAs',
                { cluster, namespace },
              )
            : cluster}
        </Muted>
      }
    >
      {lacksPermission(props.group) && (
        <Muted as="div" style={{ padding: '4px 16px 0' }}>
          {t('pipelines.lacksPermission')}
        </Muted>
      )}
      <div style={{ marginTop: 12 }}>{content}</div>
    </Section>
  );
}
