import type {
  BackfillView,
  JobTime,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { makeStyles } from '@material-ui/core/styles';
import type { ReactNode } from 'react';
import { StatusLabel } from '../../shared/components/StatusLabel';
import { useText } from '../../shared/hooks/useText';
import type { Tone } from '../../shared/theme/tone';
import { TIME_TONES } from '../timeStates';

type Time = JobTime | BackfillView['times'][number];

const TONES: Record<Time['state'], Tone> = {
  ...TIME_TONES,
  NotStarted: 'idle',
  Skipped: 'idle',
  Unknown: 'blocked',
};

const useStyles = makeStyles(theme => ({
  list: { margin: 0, padding: 0, listStyle: 'none' },
  row: {
    display: 'flex',
    alignItems: 'center',
    justifyContent: 'space-between',
    gap: theme.spacing(1),
    minHeight: 32,
    padding: '2px 0',
    fontSize: '0.875rem',
    borderTop: `1px solid ${theme.palette.divider}`,
    fontVariantNumeric: 'tabular-nums',
  },
}));

/** Scheduled times with their states. `children` renders a time's own text. */
export function TimeList<T extends Time>(props: {
  times: readonly T[];
  children(time: T): ReactNode;
}) {
  const t = useText();
  const classes = useStyles();
  return (
    <ol className={classes.list}>
      {props.times.map(each => {
        const state: Time['state'] = each.state;
        return (
          <li key={each.time} className={classes.row}>
            {props.children(each)}
            <StatusLabel tone={TONES[state]} plain>
              {t(`backfill.time.${state}`)}
            </StatusLabel>
          </li>
        );
      })}
    </ol>
  );
}
