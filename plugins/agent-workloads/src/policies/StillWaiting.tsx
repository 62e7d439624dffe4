import { useId } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type {
  EnvironmentRef,
  PolicyTrial,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../shared/hooks/useText';
import { GateLinks } from './GateLinks';

const useStyles = makeStyles(theme => ({
  title: { marginTop: theme.spacing(2), fontWeight: 600 },
  list: { listStyle: 'none', margin: 0, padding: 0 },
  item: {
    padding: theme.spacing(0.75, 0),
    overflowWrap: 'anywhere',
    '& + &': { borderTop: `1px solid ${theme.palette.divider}` },
  },
  quiet: { color: theme.palette.text.secondary },
}));

/** Which past gates would still wait for people with a policy, and because of which rules. */
export const StillWaiting = (props: {
  environment: EnvironmentRef;
  past: PolicyTrial['past'];
}) => {
  const { environment, past } = props;
  const t = useText();
  const classes = useStyles();
  const title = useId();
  if (!past?.waiting || past.gates === 0) return null;
  const { Approved, Rejected, TimedOut } = past.verdicts.review;
  const number = Approved + Rejected + TimedOut;
  return (
    <>
      <Typography id={title} role="status" className={classes.title}>
        {number === 0
          ? t('policy.waiting.none')
          : t('policy.waiting.some', {
              count: past.gates,
              number: String(number),
            })}
      </Typography>
      <ul className={classes.list} aria-labelledby={title}>
        {past.waiting.map(({ code, message, source, count, gates }) => (
          <li key={`${source} ${code}`} className={classes.item}>
            <div dir="auto">{message}</div>
            <div className={classes.quiet}>
              {t(`policy.rules.source.${source}`)} ·{' '}
              {t('policy.waiting.gates', { count })}
            </div>
            <GateLinks environment={environment} gates={gates} />
          </li>
        ))}
      </ul>
    </>
  );
};
