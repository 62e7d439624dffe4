import { type CSSProperties, memo } from 'react';
import { makeStyles, useTheme } from '@material-ui/core/styles';
import { Link } from 'react-router-dom';
import type {
  ShownGateState,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { type Cut, toAxisPosition } from './longWaits';
import type { Span, TimelineRow as Row } from './spans';
import { BlockedText } from '../steps/BlockedText';
import { PlainState } from './PlainState';
import { StepDuration } from './StepDuration';
import { useRowStyles, visuallyHidden } from './stepRows';
import { Elapsed } from '../../shared/components/Times';
import { getStepState } from '../../shared/theme/tone';
import { toneColor } from '../../shared/theme/toneColors';
import { useText } from '../../shared/hooks/useText';
import { getStepTitle } from '../../shared/format/stepTitle';

const useStyles = makeStyles(theme => ({
  track: { position: 'relative', height: 20 },
  // These lengths depend on the time now, which the table sets once for all rows.
  part: {
    position: 'absolute',
    top: 3,
    bottom: 3,
    minWidth: 4,
    left: 'calc(var(--from) / var(--length) * 100%)',
    width: 'calc((var(--to, var(--now)) - var(--from)) / var(--length) * 100%)',
    background: 'var(--tone)',
    borderRadius: 3,
    '@media (forced-colors: active)': { background: 'CanvasText' },
  },
  waiting: {
    background:
      'repeating-linear-gradient(135deg, var(--tone) 0 4px, transparent 4px 8px)',
    boxShadow: 'inset 0 0 0 1px var(--tone)',
  },
  hidden: visuallyHidden,
  // Above the lines of the axis.
  words: {
    position: 'relative',
    zIndex: 1,
    background: theme.palette.background.paper,
  },
  tries: { '& summary': { cursor: 'pointer', width: 'fit-content' } },
  list: { margin: 0, paddingLeft: theme.spacing(3) },
}));

/** A step or gate with its bar. `memo`, because a run can have a thousand. */
export const TimelineRow = memo(
  (props: {
    row: Row;
    /** What the axis leaves out. */
    cuts: readonly Cut[];
    /** State of the gate, if the step is one. */
    gate?: ShownGateState;
    answers?: string;
    /** The page with the details of the step. */
    to: string;
  }) => {
    const { step, spans } = props.row;
    const t = useText();
    const timeFormat = useTimeFormat();
    const theme = useTheme();
    const rows = useRowStyles();
    const classes = useStyles();
    const [first] = spans;
    return (
      <div role="row" className={rows.row}>
        <div role="rowheader" className={rows.name}>
          <Link to={props.to}>{getStepTitle(step)}</Link>
        </div>
        <div role="cell" className={rows.state}>
          <PlainState step={step} gate={props.gate} />
        </div>
        <div role="cell" className={rows.time}>
          <StepDuration step={step} />
        </div>
        <div role="cell" className={rows.chart}>
          <div className={classes.track}>
            {spans.map(span => (
              <span
                key={span.id}
                className={`${classes.part} ${
                  span.tone === 'waiting' ? classes.waiting : ''
                }`}
                style={getSpanStyle(
                  span,
                  props.cuts,
                  toneColor(theme, span.tone),
                )}
              />
            ))}
            {first && (
              <span className={classes.hidden}>
                {t('workload.timeline.from', {
                  time: timeFormat.duration(first.from),
                })}
              </span>
            )}
          </div>
          <div className={classes.words}>
            {props.answers && (
              <bdi style={{ overflowWrap: 'anywhere' }}>{props.answers}</bdi>
            )}
            {step.blocked && <BlockedText blocked={step.blocked} />}
            {step.tries && step.tries.length > 1 && (
              <Tries tries={step.tries} />
            )}
          </div>
        </div>
      </div>
    );
  },
);

function getSpanStyle(
  { from, to }: Span,
  cuts: readonly Cut[],
  color: string,
): CSSProperties {
  const style = {
    '--from': toAxisPosition(from, cuts),
    '--to': to === undefined ? undefined : toAxisPosition(to, cuts),
    '--tone': color,
  };
  return style as CSSProperties;
}

function Tries({ tries }: { tries: NonNullable<NodeView['tries']> }) {
  const t = useText();
  const classes = useStyles();
  return (
    <details className={classes.tries}>
      <summary>{t('workload.timeline.tries', { count: tries.length })}</summary>
      <ol className={classes.list}>
        {tries.map(({ id, startedAt, finishedAt, ...state }) => (
          <li key={id}>
            {t(getStepState(state).text)},{' '}
            <Elapsed from={startedAt} to={finishedAt} />
          </li>
        ))}
      </ol>
    </details>
  );
}
