import type { CSSProperties, ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import type { AttemptView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { useStructuralMemo } from '../../shared/hooks/useStableValue';
import { useDeferredItems } from '../../shared/hooks/useDeferredItems';
import { useNow } from '../../shared/hooks/useNow';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import type { GateStates } from '../steps/stepStates';
import { type Cut, toAxisPosition, fromAxisPosition } from './longWaits';
import { getAxisTicks, type Timeline as Model, toTimeline } from './spans';
import { useRowStyles } from './stepRows';
import { TimelineRow } from './TimelineRow';
import { useText } from '../../shared/hooks/useText';

/** Space after the "now" marker, as a fraction of the elapsed time. */
const AHEAD = 0.08;
const DAY = 24 * 3600 * 1000;

const MINUTE_MS = 60_000;
const FIRST_ROWS = 40;

const useStyles = makeStyles(theme => ({
  note: {
    padding: theme.spacing(1, 2),
    borderTop: `1px solid ${theme.palette.divider}`,
  },
  axis: { position: 'relative', height: 18 },
  mark: {
    position: 'absolute',
    paddingLeft: 4,
    whiteSpace: 'nowrap',
    fontWeight: 400,
    borderLeft: `1px solid ${theme.palette.divider}`,
  },
  now: { borderLeft: `2px solid ${theme.palette.primary.main}` },
  /** Continues the marks of the axis through all rows. */
  marked: {
    '& [role=cell]:last-child': {
      backgroundImage: `repeating-linear-gradient(to right, ${theme.palette.divider} 0 1px, transparent 1px calc(var(--mark) / var(--length) * 100%))`,
    },
  },
  /** The line for now. */
  active: {
    '& [role=cell]:last-child::after': {
      content: '""',
      position: 'absolute',
      top: 0,
      bottom: 0,
      left: 'calc(var(--now) / var(--length) * 100%)',
      borderLeft: `2px solid ${theme.palette.primary.main}`,
    },
  },
}));

/** A table of all steps and gates with bars on a time axis. */
export const Timeline = (props: {
  view: AttemptView;
  gates: GateStates;
  answers: ReadonlyMap<string, string>;
  /** The page with the details of a step. */
  getStepLink(id: string): string;
}) => {
  const { view, gates, getStepLink } = props;
  const { rows, ...axis } = useStructuralMemo(view, toTimeline);
  const shown = useDeferredItems(rows, FIRST_ROWS);
  return (
    <Frame {...axis}>
      {shown.map(row => (
        <TimelineRow
          key={row.step.name}
          row={row}
          cuts={axis.cuts}
          gate={gates.get(row.step.id)}
          answers={props.answers.get(row.step.id)}
          to={getStepLink(row.step.id)}
        />
      ))}
    </Frame>
  );
};

/** The table around the rows. It renders every second while a step is active, but its rows don't. */
function Frame(props: Omit<Model, 'rows'> & { children: ReactNode }) {
  const { start, end, cuts, children } = props;
  const t = useText();
  const rows = useRowStyles();
  const classes = useStyles();
  const active = start !== undefined && end === undefined;
  const clock = useNow(active ? 1000 : DAY);
  const time = end ?? clock - (start ?? clock);
  const now = Math.max(1, toAxisPosition(time, cuts));
  const length = active ? now * (1 + AHEAD) : now;
  const [, distance = length] = getAxisTicks(now);
  const axis = { '--now': now, '--length': length, '--mark': distance };
  return (
    <>
      <div
        role="table"
        aria-label={t('workload.timeline.label')}
        className={`${rows.table} ${classes.marked} ${
          active ? classes.active : ''
        }`}
        style={axis as CSSProperties}
      >
        <div role="row" className={`${rows.row} ${rows.heads}`}>
          {(['name', 'state', 'time'] as const).map(column => (
            <div
              key={column}
              role="columnheader"
              className={`${rows[column]} ${rows.wideOnly}`}
            >
              {t(`workload.timeline.column.${column}`)}
            </div>
          ))}
          <div
            role="columnheader"
            className={rows.chart}
            aria-label={t('workload.timeline.column.chart')}
          >
            {start !== undefined && (
              <Axis now={now} length={length} active={active} cuts={cuts} />
            )}
          </div>
        </div>
        {children}
      </div>
      {cuts.some(cut => cut.from < time) && (
        <Muted as="div" className={classes.note}>
          {t('workload.timeline.cut')}
        </Muted>
      )}
    </>
  );
}

/** Times since the start. */
function Axis(props: {
  now: number;
  length: number;
  active: boolean;
  cuts: readonly Cut[];
}) {
  const { now, length, active, cuts } = props;
  const t = useText();
  const timeFormat = useTimeFormat();
  const classes = useStyles();
  const left = (position: number) => ({
    left: `${(100 * position) / length}%`,
  });
  const formatMark = (position: number) => {
    const time = fromAxisPosition(position, cuts);
    if (time === 0) {
      return '0';
    }
    // After a cut, the times are not round. Seconds would make the labels overlap.
    const isRounded = time !== position && time >= MINUTE_MS;
    return timeFormat.duration(isRounded ? time - (time % MINUTE_MS) : time);
  };
  return (
    <div className={classes.axis}>
      {getAxisTicks(now)
        // A label needs room before the end.
        .filter(position => position < 0.88 * now || position === 0)
        .map(position => (
          <span key={position} className={classes.mark} style={left(position)}>
            {formatMark(position)}
          </span>
        ))}
      {active && (
        <span className={`${classes.mark} ${classes.now}`} style={left(now)}>
          {t('workload.timeline.now')}
        </span>
      )}
    </div>
  );
}
