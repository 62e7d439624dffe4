import { Fragment } from 'react';
import Alert from '@material-ui/lab/Alert';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { GateBanner } from '../gate/GateBanner';
import { sayGateEnd } from '../gate/gates';
import { RetryNotice } from '../gate/outcome/RetryNotice';
import { QuotingText } from '../shared/components/RefText';
import { shownState } from '../shared/theme/tone';
import { useText } from '../shared/hooks/useText';
import { BlockedNotice } from './BlockedNotice';

/** What people must know about an attempt, on all tabs but that of the gate. */
export const RunNotices = ({ workload }: { workload: WorkloadDetail }) => (
  <>
    <Notice workload={workload} />
    <ResultNotice workload={workload} />
    <RetryNotice workload={workload} />
    {workload.blocked && (
      <BlockedNotice workload={workload} reason={workload.blocked} />
    )}
  </>
);

/** The most important message about the run. */
function Notice({ workload }: { workload: WorkloadDetail }) {
  const t = useText();
  const { phase, message } = workload;
  if (workload.gates.length > 0) {
    return (
      <>
        {workload.gates.map(gate => {
          const { problem } =
            workload.gateHistory.find(({ nodeId }) => nodeId === gate.nodeId) ??
            {};
          return (
            <Fragment key={gate.nodeId}>
              <GateBanner workload={workload} gate={gate} />
              {problem && <Message severity="error" text={problem} />}
            </Fragment>
          );
        })}
      </>
    );
  }
  if (phase === 'Failed') {
    const state = shownState(workload);
    const severity = state === 'Failed' ? 'error' : 'info';
    // The message of the run has only the beginning of a comment.
    const end =
      state === 'Rejected' &&
      workload.gateHistory.find(({ outcome }) => outcome?.state === state);
    const text = end ? sayGateEnd(end) : message ?? t('workload.banner.failed');
    return <Message severity={severity} text={text} />;
  }
  if (message && ['Retrying', 'NothingFound'].includes(shownState(workload))) {
    return <Message severity="warning" text={message} />;
  }
  return phase === 'Pending' && message && !workload.blocked ? (
    <Message severity="info" text={message} />
  ) : null;
}

/** Says what steps did, but should not have done. */
function ResultNotice({ workload }: { workload: WorkloadDetail }) {
  const differs = workload.conditions.find(
    ({ type }) => type === 'ResultDiffers',
  );
  return differs ? <Message severity="error" text={differs.message} /> : null;
}

function Message(props: {
  severity: 'info' | 'warning' | 'error';
  text: string;
}) {
  return (
    <Alert
      severity={props.severity}
      style={{ marginBottom: 16, whiteSpace: 'pre-line' }}
    >
      <QuotingText text={props.text} />
    </Alert>
  );
}
