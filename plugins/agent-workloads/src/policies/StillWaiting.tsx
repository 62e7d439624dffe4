import { useId } from 'react';
import Typography from '@material-ui/core/Typography';
import type {
  EnvironmentRef,
  PolicyTrial,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { DividedList } from '../shared/components/DividedList';
import { Muted } from '../shared/components/Muted';
import { useText } from '../shared/hooks/useText';
import { GateLinks } from './GateLinks';

/** Which past gates would still wait for people with a policy, and because of which rules. */
export const StillWaiting = (props: {
  environment: EnvironmentRef;
  past: PolicyTrial['past'];
}) => {
  const { environment, past } = props;
  const t = useText();
  const title = useId();
  if (!past?.waiting || past.gates === 0) return null;
  const { Approved, Rejected, TimedOut } = past.verdicts.review;
  const number = Approved + Rejected + TimedOut;
  return (
    <>
      <Typography
        id={title}
        role="status"
        style={{ marginTop: 12, fontWeight: 600 }}
      >
        {number === 0
          ? t('policy.waiting.none')
          : t('policy.waiting.some', { count: past.gates, number })}
      </Typography>
      <DividedList aria-labelledby={title}>
        {past.waiting.map(({ code, message, source, count, gates }) => (
          <li key={`${source} ${code}`}>
            <div dir="auto">{message}</div>
            <Muted as="div">
              {t(`policy.rules.source.${source}`)} ·{' '}
              {t('policy.waiting.gates', { count })}
            </Muted>
            <GateLinks environment={environment} gates={gates} />
          </li>
        ))}
      </DividedList>
    </>
  );
};
