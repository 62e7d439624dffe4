import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type Column, DataTable } from '../shared/components/DataTable';
import { EntityLink } from '../shared/components/EntityLink';
import { Muted } from '../shared/components/Muted';
import { ResultTiles } from '../shared/components/ResultTiles';
import { RelativeTime } from '../shared/components/Times';
import { TitleLink } from '../shared/components/TitleLink';
import { TruncatedText } from '../shared/components/TruncatedText';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { CronStateLabel } from './CronStateLabel';
import { formatSchedule } from './formatSchedule';

type Props = { cron: CronWorkflowView };

/** One page of CronWorkflows. */
export const CronWorkflowTable = ({
  crons,
}: {
  crons: readonly CronWorkflowView[];
}) => {
  const t = useText();
  const links = useLinks();
  const timeFormat = useTimeFormat();
  const hasClusters = new Set(crons.map(({ cluster }) => cluster)).size > 1;
  const columns: Array<Column<CronWorkflowView>> = [
    {
      title: t('schedule.cron.column'),
      render: cron => (
        <>
          <TitleLink title={cron.name} to={links.cronWorkflow(cron)} />
          <Muted>
            {hasClusters && `${cron.cluster} / `}
            {cron.namespace}
          </Muted>
        </>
      ),
    },
    {
      title: t('schedule.column.state'),
      width: 232,
      render: cron => (
        <>
          <CronStateLabel cron={cron} />{' '}
          {cron.running > 0 && (
            <Muted>
              {t('schedule.cron.running', { number: String(cron.running) })}
            </Muted>
          )}
          <Muted as="div">
            <Outlook cron={cron} />
          </Muted>
        </>
      ),
    },
    {
      title: t('schedule.column.when'),
      width: 264,
      render: ({ schedules, timeZone }) => (
        <>
          <TruncatedText
            text={schedules
              .map(each => formatSchedule(t, timeFormat, each))
              .join('; ')}
            lines={2}
          />
          <Muted>{timeZone ?? t('schedule.cron.defaultZone')}</Muted>
        </>
      ),
    },
    {
      title: t('pipelines.activity.lastRuns'),
      width: 168,
      render: cron => <Results cron={cron} />,
    },
    {
      title: t('schedule.column.owner'),
      width: '12%',
      isWideOnly: true,
      render: ({ owner }) => <EntityLink entityRef={owner} />,
    },
  ];
  return (
    <DataTable
      label={t('schedule.cron.title')}
      columns={columns}
      rows={crons}
      getKey={({ cluster, uid }) => `${cluster}/${uid}`}
      rowHeight={64}
    />
  );
};

/** What is wrong, or else the next run. */
function Outlook({ cron }: Props) {
  const t = useText();
  const { problem, nextRuns, isConditional, timeZone = 'Etc/UTC' } = cron;
  if (problem) return <TruncatedText text={problem} lines={2} />;
  if (!nextRuns) return <>{t('schedule.cron.nextUnknown')}</>;
  const [next] = nextRuns;
  if (!next) return null;
  const when = <RelativeTime at={next} short isNext timeZone={timeZone} />;
  return (
    <>
      {isConditional
        ? t('schedule.cron.nextIf', { when })
        : t('schedule.next', { when })}
    </>
  );
}

function Results({ cron }: Props) {
  const t = useText();
  // The few runs that reached a gate would pass for the last ones.
  if (cron.isExcluded) return <Muted>{t('schedule.cron.excluded')}</Muted>;
  return cron.lastRuns.length > 0 ? (
    <ResultTiles place={cron} runs={cron.lastRuns} />
  ) : (
    <Muted>{t('pipelines.activity.none')}</Muted>
  );
}
