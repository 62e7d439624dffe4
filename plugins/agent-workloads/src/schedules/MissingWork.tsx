import type {
  JobTime,
  JobView,
  ListWorkloadsQuery,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import type { ReactNode } from 'react';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Notice } from '../shared/components/Notice';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import type { MissingItem } from './DismissDialog';
import { formatMissing } from './formatMissing';
import { MissingActions } from './MissingActions';
import { usePagedRuns } from './useSchedules';
import { useZoneFormat } from './useZoneFormat';

const SHOWN_ITEMS = 5;
const MAX_VALUES_LENGTH = 200;

/** The notice of a job's missing times, which come oldest first. */
export function MissingTimes(props: {
  job: JobView;
  times: readonly JobTime[];
}) {
  const { job, times } = props;
  const t = useText();
  const format = useZoneFormat(job.timeZone);
  const items = times.map(({ time, state, run }) => ({
    id: time,
    title: job.isDaily ? format.date(time) : format.dateTime(time),
    detail: t(`schedule.times.state.${state}`),
    run,
  }));
  return (
    <MissingNotice job={job} items={items.reverse()} count={items.length} />
  );
}

/** The notice of a template's failed runs that nothing has repaired. Renders nothing if there are none. */
export function UnrepairedRuns(props: {
  job: JobView;
  scope: ListWorkloadsQuery;
}) {
  const { job, scope } = props;
  const failed = usePagedRuns(scope, undefined, true).data?.items;
  const timeFormat = useTimeFormat();
  const { unrepairedRuns = [], missingCount = unrepairedRuns.length } = job;
  if (unrepairedRuns.length === 0) return null;
  const items = unrepairedRuns.map(({ name, finishedAt }) => ({
    id: name,
    title: formatValues(failed?.find(run => run.name === name)) || name,
    detail: timeFormat.moment(finishedAt, Date.now()),
    run: name,
  }));
  return <MissingNotice job={job} items={items} count={missingCount} />;
}

/** What a run without a schedule was for. */
function formatValues(run: WorkloadSummary | undefined): string {
  const text = (run?.parameters ?? [])
    .map(({ name, value = '' }) => `${name}: ${value}`)
    .join(', ');
  return text.length > MAX_VALUES_LENGTH
    ? `${text.slice(0, MAX_VALUES_LENGTH)}…`
    : text;
}

function MissingNotice(props: {
  job: JobView;
  /** Newest first. */
  items: readonly MissingItem[];
  count: number;
}) {
  const { job, items, count } = props;
  const { cluster, namespace, kind } = job;
  const t = useText();
  const links = useLinks();
  const lines: ReactNode[] = items
    .slice(0, SHOWN_ITEMS)
    .map(({ title, detail, run }) => (
      <>
        {run ? (
          <Link
            to={links.workload({ cluster, namespace, name: run })}
            color="inherit"
            underline="always"
          >
            {title}
          </Link>
        ) : (
          title
        )}{' '}
        ({detail})
      </>
    ));
  if (count > lines.length)
    lines.push(
      t('schedule.missing.more', { number: String(count - lines.length) }),
    );
  return (
    <Notice
      severity="warning"
      title={formatMissing(t, job, count)}
      gutterBottom
    >
      <ButtonRow gap={16}>
        {lines.map((line, index) => (
          <span key={index}>{line}</span>
        ))}
      </ButtonRow>
      {kind !== 'CronWorkflow' && (
        <p style={{ margin: '8px 0 0' }}>
          {t(`schedule.missing.repair.${kind}`)}
        </p>
      )}
      <MissingActions job={job} items={items} />
    </Notice>
  );
}
