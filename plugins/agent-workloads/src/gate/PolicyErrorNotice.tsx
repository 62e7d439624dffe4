import type { GateView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import { isPolicyError, POLICY_ERROR } from './policyErrors';

/** The errors in a gate's policies. A closed gate shows them too, because up to 0.8.0 it could be auto-approved despite them. */
export const PolicyErrorNotice = ({ gate }: { gate: GateView }) => {
  const t = useText();
  const errors = gate.policy?.reasons.filter(isPolicyError) ?? [];
  if (errors.length === 0) return null;
  const isStrict = errors.some(({ code }) => code === POLICY_ERROR);
  const isStuck = gate.terms.mode === 'Policy' && gate.state === 'Waiting';
  const strictEffect = isStuck ? 'stuck' : 'strict';
  return (
    <Notice
      severity="warning"
      title={t('gate.notice.policyError.title')}
      gutterBottom
    >
      <ul
        style={{ margin: '0 0 8px', paddingLeft: 16, overflowWrap: 'anywhere' }}
      >
        {errors.map(({ message }) => (
          <li key={message}>
            <bdi>{message}</bdi>
          </li>
        ))}
      </ul>
      {t(`gate.notice.policyError.${isStrict ? strictEffect : 'ignored'}`)}
    </Notice>
  );
};
