import { Link } from '@backstage/core-components';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AnswerList } from '../gate/decision/AnswerList';
import { getSuppliedAnswers } from '../gate/decision/suppliedAnswers';
import { formatGateEnd, formatGateLabel } from '../gate/gates';
import { Notice } from '../shared/components/Notice';
import { QuotingText } from '../shared/components/RefText';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';

/** How the latest gate ended, if the run's state would mislead: it can complete after a "no", or without a decision. */
export const GateEndNotice = ({ workload }: { workload: WorkloadDetail }) => {
  const t = useText();
  const links = useLinks();
  const [gate] = workload.gateHistory
    .filter(({ state }) => state !== 'Waiting')
    .sort((a, b) =>
      (b.resolvedAt ?? b.openedAt).localeCompare(a.resolvedAt ?? a.openedAt),
    );
  // A rejected run has its own notice.
  if (!gate || gate.state === 'Approved' || workload.state === 'Rejected')
    return null;
  // A decision that Argo undid has its own notice too.
  if (
    gate.state === 'Bypassed' &&
    workload.conditions.some(
      ({ reason, message }) =>
        reason === 'DecisionUndone' && message?.includes(formatGateEnd(gate)),
    )
  )
    return null;
  const answers = getSuppliedAnswers(gate, gate.outcome);
  return (
    <Notice
      severity={gate.state === 'Bypassed' ? 'warning' : 'info'}
      gutterBottom
    >
      <Link
        color="inherit"
        underline="always"
        to={links.workload(workload, 'gate', {
          gate: gate.nodeId,
          attempt: gate.attempt,
        })}
      >
        {formatGateLabel(t, gate)}
      </Link>
      {' · '}
      <QuotingText text={formatGateEnd(gate)} />
      {answers && <AnswerList answers={answers} />}
    </Notice>
  );
};
