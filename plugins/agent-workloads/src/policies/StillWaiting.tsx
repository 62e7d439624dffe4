import { useId } from 'react';
import Typography from '@material-ui/core/Typography';
import type {
  EnvironmentRef,
  PolicyTrial,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../shared/hooks/useText';
import { GateLinks } from './GateLinks';
import { useListStyles } from './useListStyles';

/** Which past gates would still wait for people with a policy, and because of which rules. */
export const StillWaiting = (props: {
  environment: EnvironmentRef;
  past: PolicyTrial['past'];
}) => {
  const { environment, past } = props;
  const t = useText();
  const classes = useListStyles();
  const title = useId();
  if (!past?.waiting || past.gates === 0) return null;
  const { Approved, Rejected, TimedOut } = past.verdicts.review;
  const number = Approved + Rejected + TimedOut;
  return (
    <>
      <Typography id={title} role="status" className={classes.lead}>
        {number === 0
          ? t('policy.waiting.none')
          : t('policy.waiting.some', { count: past.gates, number })}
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
