import { Link } from '@backstage/core-components';
import { makeStyles, type Theme } from '@material-ui/core/styles';
import TableCell from '@material-ui/core/TableCell';
import TableRow from '@material-ui/core/TableRow';
import useMediaQuery from '@material-ui/core/useMediaQuery';
import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLinks } from '../shared/hooks/useLinks';
import { useTimeWords } from '../shared/hooks/useTimeWords';
import { Clipped } from '../shared/components/Clipped';
import { EntityLink } from '../shared/components/EntityLink';
import { ListFrame, useRowStyles } from '../list/ListFrame';
import { StateLabel } from '../shared/components/PhaseLabel';
import { sayWhen } from './sayWhen';
import { ScheduleStateLabel } from './ScheduleStateLabel';
import { Moment } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';

/** Column and width. The title gets the remaining width. */
const COLUMNS = [
  ['schedule', undefined],
  ['state', 176],
  ['when', 232],
  ['lastRun', 152],
  ['pipeline', 152],
  ['owner', 168],
] as const;

const useStyles = makeStyles(theme => ({
  list: { listStyle: 'none', margin: 0, padding: theme.spacing(0.5, 2) },
  item: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr)',
    gap: theme.spacing(0.5),
    padding: theme.spacing(1.5, 0),
    '& + &': { borderTop: `1px solid ${theme.palette.divider}` },
  },
  link: { textDecoration: 'none', '&:hover': { textDecoration: 'underline' } },
}));

type Props = { schedule: ScheduleView };

/** One page of schedules. On narrow screens it is a list instead of a table. */
export const ScheduleTable = (props: {
  schedules: readonly ScheduleView[];
}) => {
  const t = useText();
  const classes = useStyles();
  const narrow = useMediaQuery<Theme>(theme => theme.breakpoints.down('sm'));
  if (narrow) {
    return (
      <ul className={classes.list} aria-label={t('schedule.title')}>
        {props.schedules.map(schedule => (
          <li key={schedule.uid} className={classes.item}>
            <Name schedule={schedule} />
            <When schedule={schedule} />
            <State schedule={schedule} />
          </li>
        ))}
      </ul>
    );
  }
  return (
    <ListFrame
      label={t('schedule.title')}
      head={COLUMNS.map(([column, width]) => (
        <TableCell key={column} style={{ width }}>
          {t(`schedule.column.${column}`)}
        </TableCell>
      ))}
    >
      {props.schedules.map(schedule => (
        <Row key={schedule.uid} schedule={schedule} />
      ))}
    </ListFrame>
  );
};

function Row({ schedule }: Props) {
  const { pipeline } = schedule;
  const classes = useRowStyles();
  return (
    <TableRow hover className={classes.row}>
      <TableCell>
        <Name schedule={schedule} />
      </TableCell>
      <TableCell>
        <State schedule={schedule} />
      </TableCell>
      <TableCell>
        <When schedule={schedule} />
      </TableCell>
      <TableCell>
        <LastRun schedule={schedule} />
      </TableCell>
      <TableCell>
        <Clipped text={pipeline.title ?? pipeline.name} />
      </TableCell>
      <TableCell>
        <EntityLink entityRef={schedule.owner} />
      </TableCell>
    </TableRow>
  );
}

function Name({ schedule }: Props) {
  const classes = useRowStyles();
  const links = useLinks();
  return (
    <div>
      <Clipped text={schedule.objective}>
        <Link to={links.schedule(schedule)} className={classes.name}>
          {schedule.objective || schedule.name}
        </Link>
      </Clipped>
      <span className={classes.quiet}>
        <Clipped text={schedule.name} />
      </span>
    </div>
  );
}

/** The state, and below it the next run or what is wrong. */
function State({ schedule }: Props) {
  const t = useText();
  const classes = useRowStyles();
  const [next] = schedule.nextRuns;
  const { timeZone = 'Etc/UTC' } = schedule.timing;
  return (
    <div>
      <ScheduleStateLabel schedule={schedule} />
      <div className={classes.quiet}>
        {schedule.problem ? (
          <Clipped text={schedule.problem} />
        ) : (
          next &&
          t('schedule.next', {
            when: <Moment at={next} short isNext timeZone={timeZone} />,
          })
        )}
      </div>
    </div>
  );
}

function When({ schedule }: Props) {
  const t = useText();
  const say = useTimeWords();
  const classes = useRowStyles();
  const { timing } = schedule;
  return (
    <div>
      <Clipped text={sayWhen(t, say, timing.schedule)} lines={2} />
      <span className={classes.quiet}>
        <Clipped text={timing.timeZone ?? 'Etc/UTC'} />
      </span>
    </div>
  );
}

/** State and time of the newest run, with a link to it. */
function LastRun({ schedule }: Props) {
  const t = useText();
  const classes = { ...useRowStyles(), ...useStyles() };
  const links = useLinks();
  const { lastRun, cluster, namespace } = schedule;
  if (!lastRun) return <>{t('common.notYet')}</>;
  const { name, createdAt } = lastRun;
  return (
    <div>
      <Link
        to={links.workload({ cluster, namespace, name })}
        className={classes.link}
      >
        <StateLabel of={lastRun} />
      </Link>
      <div className={classes.quiet}>
        <Moment at={createdAt} short />
      </div>
    </div>
  );
}
