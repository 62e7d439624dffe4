import type { JobView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useTheme } from '@material-ui/core/styles';
import { RowFacts } from '../list/RowFacts';
import { findNeededIds } from '../list/rowIds';
import { ButtonRow } from '../shared/components/ButtonRow';
import { type Column, DataTable } from '../shared/components/DataTable';
import { EntityLink } from '../shared/components/EntityLink';
import { LazyDetails } from '../shared/components/LazyDetails';
import { Muted } from '../shared/components/Muted';
import { RefText } from '../shared/components/RefText';
import { ResultTiles } from '../shared/components/ResultTiles';
import { TitleLink } from '../shared/components/TitleLink';
import { TruncatedText } from '../shared/components/TruncatedText';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { toneColor } from '../shared/theme/toneColors';
import { canOpenRunNow } from './backfill/RunNowDialog';
import { RunNowButton } from './CronWorkflowControls';
import { formatMissing } from './formatMissing';
import { formatSchedule, formatTimeZone } from './formatSchedule';
import { JobStateLabel } from './JobStateLabel';
import { NextRun } from './NextRun';

const SHOWN_SCHEDULES = 3;

const toTitled = ({ name, title }: JobView) => ({
  name,
  objective: title || name,
});

/** One page of jobs. */
export const JobTable = ({ jobs }: { jobs: readonly JobView[] }) => {
  const t = useText();
  const links = useLinks();
  const hasClusters = new Set(jobs.map(({ cluster }) => cluster)).size > 1;
  const getId = findNeededIds(jobs.map(toTitled));
  const columns: Array<Column<JobView>> = [
    {
      title: t('schedule.column.job'),
      render: job => (
        <>
          <TitleLink title={job.title || job.name} to={links.job(job)} />
          <RowFacts
            items={[
              t(`schedule.kind.${job.kind}`),
              hasClusters ? `${job.cluster} / ${job.namespace}` : job.namespace,
              job.pipeline.name !== job.name &&
                (job.pipeline.title ?? job.pipeline.name),
              getId(toTitled(job)),
            ]}
          />
        </>
      ),
    },
    {
      title: t('schedule.column.state'),
      width: '26%',
      render: job => <State job={job} />,
    },
    {
      title: t('schedule.column.when'),
      width: '22%',
      render: job => <When job={job} />,
    },
    {
      title: t('pipelines.activity.lastRuns'),
      width: 168,
      render: job => <Results job={job} />,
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
      label={t('schedule.title')}
      columns={columns}
      rows={jobs}
      getKey={links.job}
      rowHeight={64}
    />
  );
};

function State({ job }: { job: JobView }) {
  const t = useText();
  const theme = useTheme();
  const { running, missingCount = 0, message } = job;
  return (
    <>
      <ButtonRow>
        <JobStateLabel job={job} />
        {missingCount > 0 && (
          <strong style={{ color: toneColor(theme, 'blocked') }}>
            {formatMissing(t, job, missingCount)}
          </strong>
        )}
        {running > 0 && (
          <Muted>
            {t('schedule.cron.running', { number: String(running) })}
          </Muted>
        )}
      </ButtonRow>
      {message && (
        <Muted as="div">
          <TruncatedText text={message} lines={2} />
        </Muted>
      )}
    </>
  );
}

function When({ job }: { job: JobView }) {
  const t = useText();
  const timeFormat = useTimeFormat();
  if (job.kind === 'Template') return t('schedule.when.event');
  const rest = job.schedules.length - SHOWN_SCHEDULES;
  return (
    <>
      {job.schedules.slice(0, SHOWN_SCHEDULES).map((each, index) => (
        <div key={index}>{formatSchedule(t, timeFormat, each)}</div>
      ))}
      {rest > 0 && t('schedule.missing.more', { number: String(rest) })}
      <Muted as="div">{formatTimeZone(t, job)}</Muted>
      <ButtonRow style={{ rowGap: 0 }}>
        {job.state !== 'CannotStart' && job.nextRuns?.length !== 0 && (
          <Muted>
            <NextRun job={job} />
          </Muted>
        )}
        <RunNow job={job} />
      </ButtonRow>
    </>
  );
}

/** The reason is folded, because for most viewers it is the same in every row. */
function RunNow({ job }: { job: JobView }) {
  const t = useText();
  if (job.kind !== 'CronWorkflow' || !job.refusals) return null;
  if (canOpenRunNow(job)) return <RunNowButton cron={job} isInRow />;
  return (
    <Muted as="div">
      <LazyDetails summary={t('schedule.cannotRun')}>
        <RefText text={job.refusals.run ?? ''} />
      </LazyDetails>
    </Muted>
  );
}

function Results({ job }: { job: JobView }) {
  const t = useText();
  const { cluster, namespace, isExcluded, lastRuns } = job;
  // The few runs that reached a gate would pass for the last ones.
  if (isExcluded) return <Muted>{t('schedule.cron.excluded')}</Muted>;
  return lastRuns.length > 0 ? (
    <ResultTiles place={{ cluster, namespace }} runs={lastRuns} />
  ) : (
    <Muted>{t('pipelines.activity.none')}</Muted>
  );
}
