import LinearProgress from '@material-ui/core/LinearProgress';
import { makeStyles, type Theme } from '@material-ui/core/styles';
import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type RunStatus, type Tone, getRunTone } from '../theme/tone';
import { toneColor, toneTint } from '../theme/toneColors';
import { useText } from '../hooks/useText';

const useStyles = makeStyles<Theme, { tone: Tone }>(theme => ({
  root: { display: 'flex', alignItems: 'center', gap: 8, minWidth: 72 },
  bar: {
    flex: 1,
    minWidth: 32,
    height: 6,
    borderRadius: 3,
    backgroundColor: ({ tone }) => toneTint(theme, tone),
    '@media (forced-colors: active)': { border: '1px solid' },
  },
  fill: {
    backgroundColor: ({ tone }) => toneColor(theme, tone),
    '@media (forced-colors: active)': { backgroundColor: 'Highlight' },
  },
  text: { fontVariantNumeric: 'tabular-nums', whiteSpace: 'nowrap' },
}));

/** Number of finished steps and gates. */
export const ProgressBar = (props: {
  progress: WorkloadSummary['progress'];
  run: RunStatus;
}) => {
  const t = useText();
  const classes = useStyles({ tone: getRunTone(props.run) });
  const { done, total } = props.progress ?? { done: 0, total: 0 };
  if (total === 0) {
    return <>–</>;
  }
  return (
    <div className={classes.root}>
      <LinearProgress
        className={classes.bar}
        classes={{ bar: classes.fill }}
        variant="determinate"
        value={Math.min(100, (100 * done) / total)}
        aria-label={t('common.progress', {
          done: String(done),
          total: String(total),
        })}
      />
      <span className={classes.text}>
        {done}/{total}
      </span>
    </div>
  );
};
