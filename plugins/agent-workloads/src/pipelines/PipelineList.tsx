import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useRef } from 'react';
import { EnvironmentSection } from './EnvironmentSection';
import { groupSortedPipelines, type PipelineGroup } from './groupPipelines';
import { planPage } from './planPage';
import { PipelineTable } from './PipelineTable';
import { type ActivityQuery, usePipelineActivity } from './usePipelineActivity';
import { useConnectedPipelines } from './useConnectedPipelines';
import { Await } from '../shared/components/Await';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { GapNotice } from '../shared/components/GapNotice';
import { Muted } from '../shared/components/Muted';
import { Pager } from '../shared/components/Pager';
import { Section } from '../shared/components/Section';
import { filterGaps } from '../shared/format/gaps';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useText } from '../shared/hooks/useText';
import { isEqual } from '../shared/isEqual';

/** One page of environments and connected namespaces with their pipelines. The URL has the page's number. */
export function PipelineList(props: {
  /** All but the connected namespaces. */
  groups: readonly PipelineGroup[];
  search: string;
  /** How many pipelines of connected namespaces match the search. */
  connectedTotal: number;
  gaps: readonly Gap[];
}) {
  const t = useText();
  const top = useRef<HTMLDivElement>(null);
  const [requested, setPage] = useSearchParam('page');
  const { page, pageCount, groups, connected } = planPage(
    props.groups,
    props.connectedTotal,
    Number(requested),
  );
  const query = useConnectedPipelines(props.search, connected.offset);
  const count =
    props.groups.flatMap(group => group.pipelines).length +
    props.connectedTotal;
  const goTo = (target: number) =>
    target !== page && target >= 1 && target <= pageCount
      ? () => {
          setPage(String(target));
          top.current?.scrollIntoView?.();
        }
      : undefined;
  return (
    <div ref={top}>
      <Await
        query={query}
        errorTitle={t('launch.pipeline.failed')}
        skeleton={240}
      >
        {({ items }) => (
          <Groups
            groups={[
              ...groups,
              ...groupSortedPipelines(items.slice(0, connected.count)),
            ]}
            gaps={props.gaps}
          />
        )}
      </Await>
      {pageCount > 1 && (
        <Pager
          total={[
            t('pipelines.total', { count }),
            t('pipelines.page', {
              page: String(page),
              pages: String(pageCount),
            }),
          ].join(' · ')}
          pagination={{
            first: goTo(1),
            previous: goTo(page - 1),
            next: () => goTo(page + 1),
          }}
        />
      )}
    </div>
  );
}

function Groups(props: {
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
  const { cluster, environment, pipelines, title } = props.group;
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
          {isConnected ? t('pipelines.connected', { cluster }) : cluster}
        </Muted>
      }
    >
      <div style={{ marginTop: 12 }}>{content}</div>
    </Section>
  );
}
