import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { findNeededIds } from '../list/rowIds';
import { TruncatedText } from '../shared/components/TruncatedText';
import { type Column, DataTable } from '../shared/components/DataTable';
import { EntityLink } from '../shared/components/EntityLink';
import { Muted } from '../shared/components/Muted';
import { StateLabel } from '../shared/components/PhaseLabel';
import { RelativeTime } from '../shared/components/Times';
import { TitleLink } from '../shared/components/TitleLink';
import { getRunDate } from '../shared/getRunDate';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { formatSchedule } from './formatSchedule';
import { ScheduleStateLabel } from './ScheduleStateLabel';

/** One page of schedules. */
export const ScheduleTable = ({
  schedules,
}: {
  schedules: readonly ScheduleView[];
}) => {
  const t = useText();
  const links = useLinks();
  const timeFormat = useTimeFormat();
  const getId = findNeededIds(schedules);
  const columns: Array<Column<ScheduleView>> = [
    {
      title: t('schedule.column.schedule'),
      render: schedule => (
        <>
          <TitleLink
            title={schedule.objective || schedule.name}
            to={links.schedule(schedule)}
          />
          <Muted>{getId(schedule)}</Muted>
        </>
      ),
    },
    {
      title: t('schedule.column.state'),
      width: 176,
      render: schedule => <State schedule={schedule} />,
    },
    {
      title: t('schedule.column.when'),
      width: 232,
      render: ({ timing }) => (
        <>
          <TruncatedText
            text={formatSchedule(t, timeFormat, timing.schedule)}
            lines={2}
          />
          <Muted>{timing.timeZone ?? 'Etc/UTC'}</Muted>
        </>
      ),
    },
    {
      title: t('schedule.column.lastRun'),
      width: 168,
      isWideOnly: true,
      render: ({ lastRun, cluster, namespace }) =>
        lastRun ? (
          <>
            <Link
              to={links.workload({ cluster, namespace, name: lastRun.name })}
            >
              <StateLabel run={lastRun} />
            </Link>
            <Muted as="div">
              <RelativeTime at={getRunDate(lastRun)} short />
            </Muted>
          </>
        ) : (
          t('common.notYet')
        ),
    },
    {
      title: t('schedule.column.pipeline'),
      width: '12%',
      isWideOnly: true,
      render: ({ pipeline }) => (
        <TruncatedText text={pipeline.title ?? pipeline.name} />
      ),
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
      rows={schedules}
      getKey={({ uid }) => uid}
      rowHeight={64}
    />
  );
};

/** The state, and below it the next run or what is wrong. */
function State({ schedule }: { schedule: ScheduleView }) {
  const t = useText();
  const [next] = schedule.nextRuns;
  const { timeZone = 'Etc/UTC' } = schedule.timing;
  const when = <RelativeTime at={next} short isNext timeZone={timeZone} />;
  return (
    <>
      <ScheduleStateLabel schedule={schedule} />
      <Muted as="div">
        {schedule.problem ? (
          <TruncatedText text={schedule.problem} />
        ) : (
          next && t('schedule.next', { when })
        )}
      </Muted>
    </>
  );
}
