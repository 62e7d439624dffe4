import { Link } from '@backstage/core-components';
import { Fragment } from 'react';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ArgoLink } from '../shared/components/ArgoLink';
import { Definitions } from '../shared/components/Definitions';
import { EntityLink } from '../shared/components/EntityLink';
import { FoldedSection } from '../shared/components/FoldedSection';
import { PipelineLink } from '../shared/components/PipelineLink';
import { Section } from '../shared/components/Section';
import { RelativeTime } from '../shared/components/Times';
import { YamlSnippet } from '../shared/components/YamlSnippet';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useAttempt, useWorkloadAtAttempt } from '../shared/hooks/useWorkload';
import { ConditionList } from './ConditionList';
import { EventsSection } from './EventsSection';
import { TimelineSection } from './timeline/TimelineSection';
import { toYaml } from './toYaml';

/** What people need only now and then: facts, timeline, events, conditions and YAML. */
export const DetailsTab = (props: {
  workload: WorkloadDetail;
  attempt: number;
  /** The last segment of the URL. If it names a part, that comes first. */
  segment?: string;
}) => {
  const { workload, attempt, segment } = props;
  const t = useText();
  const record = useWorkloadAtAttempt(workload, attempt).data;
  const view = useAttempt(workload, attempt).data;
  const parts = {
    about: record && (
      <About workload={record} workflowName={view?.workflowName} />
    ),
    timeline: <TimelineSection workload={workload} attempt={attempt} />,
    events: <EventsSection workload={workload} attempt={attempt} />,
    conditions: record && <ConditionList conditions={record.conditions} />,
    // Most of a spec's settings don't apply in a connected namespace.
    yaml: !workload.connection && (
      <FoldedSection title={t('workload.yaml')}>
        <YamlSnippet text={toYaml(workload)} />
      </FoldedSection>
    ),
  };
  return (
    <>
      {Object.entries(parts)
        .sort(([a], [b]) => Number(b === segment) - Number(a === segment))
        .map(([name, part]) => (
          <Fragment key={name}>{part}</Fragment>
        ))}
    </>
  );
};

function About(props: { workload: WorkloadDetail; workflowName?: string }) {
  const { workload } = props;
  const { connection, external } = workload;
  const t = useText();
  const { name, owner, requester, cluster, namespace, createdAt, schedule } =
    workload;
  const links = useLinks();
  const person = external?.repair?.by ?? requester;
  return (
    <Section title={t('workload.meta.title')}>
      <Definitions
        items={[
          [t('workload.meta.name'), name],
          [t('workload.meta.pipeline'), <PipelineLink workload={workload} />],
          [
            t('schedule.column.schedule'),
            schedule && (
              <Link to={links.schedule({ cluster, namespace, name: schedule })}>
                {schedule}
              </Link>
            ),
          ],
          [t('workload.meta.owner'), <EntityLink entityRef={owner} />],
          [
            t('workload.meta.requester'),
            person ? (
              <EntityLink entityRef={person} />
            ) : (
              t(
                workload.external
                  ? 'workload.meta.external'
                  : 'workload.meta.applied',
              )
            ),
          ],
          [
            t('workload.meta.reportedCreator'),
            external?.repair ? undefined : external?.creator,
          ],
          [
            t('workload.meta.workflow'),
            external?.workflowName ?? (connection && props.workflowName),
          ],
          [
            t('workload.meta.argo'),
            connection?.argoUrl && (
              <ArgoLink
                url={connection.argoUrl}
                isDeleted={external?.workflowDeleted}
              />
            ),
          ],
          [
            t(
              workload.connection
                ? 'workload.meta.namespace'
                : 'workload.meta.where',
            ),
            `${cluster} / ${namespace}`,
          ],
          [t('workload.meta.created'), <RelativeTime at={createdAt} />],
        ]}
      />
    </Section>
  );
}
