import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Description } from '../form/Description';
import { canLaunch } from '../shared/canLaunch';
import { type Column, DataTable } from '../shared/components/DataTable';
import {
  findOutdatedReasons,
  lacksPermission,
  type PipelineGroup,
} from './groupPipelines';
import { OutdatedLabel } from './OutdatedLabel';
import { ActiveRuns, LastResults } from './PipelineActivity';
import type { ActivityQuery } from '../shared/hooks/usePipelineActivity';
import { ButtonLink } from '../shared/components/ButtonLink';
import { TruncatedText } from '../shared/components/TruncatedText';
import { EntityLink } from '../shared/components/EntityLink';
import { Muted } from '../shared/components/Muted';
import { RefText } from '../shared/components/RefText';
import { StatusLabel } from '../shared/components/StatusLabel';
import { TitleLink } from '../shared/components/TitleLink';
import { toPipelineKey, useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { ButtonRow } from '../shared/components/ButtonRow';
import { DividedList } from '../shared/components/DividedList';
import { useIsNarrow } from '../shared/hooks/useIsNarrow';

/** The pipelines of one environment, with their last results and unfinished runs. */
export function PipelineTable(props: {
  group: PipelineGroup;
  activity: ActivityQuery;
}) {
  const { group, activity } = props;
  const t = useText();
  const links = useLinks();
  const isNarrow = useIsNarrow();
  // Otherwise the heading explains it once for all rows.
  const mayLaunch = group.environment?.mayLaunch ?? !lacksPermission(group);
  const launch = t('launch.submit.button');
  const columns: Array<Column<PipelineView>> = [
    {
      title: t('launch.pipeline.title'),
      render: ({ description = '', problems: [problem], ...pipeline }) => (
        <>
          <TitleLink
            title={pipeline.title}
            to={links.pipeline(pipeline, 'runs')}
          />
          <Muted>
            <TruncatedText text={description}>
              <Description text={description} inline />
            </TruncatedText>
          </Muted>
          <OutdatedLabel reasons={findOutdatedReasons(group, pipeline)} />
          {mayLaunch &&
            problem &&
            (pipeline.lacksPermission || pipeline.isLauncher === false ? (
              // Nothing is wrong with the pipeline.
              <Muted as="div">
                <RefText text={problem} />
              </Muted>
            ) : (
              <StatusLabel tone="blocked" plain sentence>
                {problem}
              </StatusLabel>
            ))}
        </>
      ),
    },
    {
      title: t('pipelines.activity.lastRuns'),
      width: 190,
      render: pipeline => (
        <LastResults pipeline={pipeline} activity={activity} />
      ),
    },
    {
      title: t('pipelines.activity.active'),
      width: 232,
      render: pipeline => (
        <ActiveRuns pipeline={pipeline} activity={activity} />
      ),
    },
    {
      title: t('list.column.owner'),
      width: '14%',
      isWideOnly: true,
      render: ({ owner = group.environment?.owner }) => (
        <EntityLink entityRef={owner} />
      ),
    },
    {
      title: t('workload.artifacts.actions'),
      width: 104,
      align: 'right',
      render: pipeline =>
        mayLaunch &&
        canLaunch(pipeline) && (
          <ButtonLink
            to={links.launch({ pipeline: toPipelineKey(pipeline) })}
            size="small"
            variant="outlined"
            color="primary"
            aria-label={`${launch}: ${pipeline.title}`}
          >
            {launch}
          </ButtonLink>
        ),
    },
  ];
  if (isNarrow)
    return (
      <DividedList inset aria-label={group.title}>
        {group.pipelines.map(pipeline => {
          const [title, results, active, action] = columns
            .filter(({ isWideOnly }) => !isWideOnly)
            .map(({ render }) => render(pipeline));
          return (
            <li key={toPipelineKey(pipeline)}>
              <ButtonRow>
                <div style={{ flex: 1, minWidth: 0 }}>{title}</div>
                {action}
              </ButtonRow>
              <ButtonRow
                style={{
                  marginTop: 8,
                  alignItems: 'flex-start',
                  justifyContent: 'space-between',
                }}
              >
                <div>{results}</div>
                {active}
              </ButtonRow>
            </li>
          );
        })}
      </DividedList>
    );
  return (
    <DataTable
      label={group.title}
      columns={columns}
      rows={group.pipelines}
      getKey={toPipelineKey}
      rowHeight={64}
    />
  );
}
