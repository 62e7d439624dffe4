import { Fragment, type ReactNode } from 'react';
import Link from '@material-ui/core/Link';
import type {
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { GateBanner } from '../gate/GateBanner';
import { formatGateEnd } from '../gate/gates';
import { RetryNotice } from '../gate/outcome/RetryNotice';
import { useDossier } from '../gate/useDossier';
import { WaitReason } from '../list/WaitReason';
import { Notice } from '../shared/components/Notice';
import { QuotingText } from '../shared/components/RefText';
import { splitBudgetLink } from '../shared/format/splitBudgetLink';
import { getShownState } from '../shared/theme/tone';
import { useText } from '../shared/hooks/useText';
import { BlockedNotice } from './BlockedNotice';
import { PROBLEM_CONDITIONS } from './ConditionList';
import { formatRunMessage } from './failures/failureTexts';
import { RevocationNotice } from './RevocationNotice';
import { GateEndNotice } from './GateEndNotice';

/** What people must know about an attempt, on every tab. */
export const RunNotices = (props: {
  workload: WorkloadDetail;
  /** True if the page shows a gate, which says itself that it waits or how it ended. */
  showsGate: boolean;
  /** True if the page has the card of a failure, which says why. */
  showsFailure: boolean;
}) => {
  const { workload, showsGate, showsFailure } = props;
  const isAboutGate =
    workload.gates.length > 0 ||
    ['Rejected', 'Expired'].includes(getShownState(workload));
  const onlyGate = workload.gateHistory.length === 1 && workload.gateHistory[0];
  const warning =
    workload.writeProblem ??
    workload.conditions.find(({ reason }) => reason === 'Stopping')?.message;
  // A step that only waits for a lock needs no warning.
  const blocked = workload.blocked && workload.wait?.reason !== 'Lock' && (
    <BlockedNotice workload={workload} reason={workload.blocked} />
  );
  return (
    <>
      <RevocationNotice workload={workload} />
      {warning ? (
        <Message severity="warning" text={warning} />
      ) : (
        !(showsGate && isAboutGate) &&
        !showsFailure && <StateNotice workload={workload} />
      )}
      {workload.connection && !showsGate && (
        <GateEndNotice workload={workload} />
      )}
      {workload.conditions
        .filter(
          ({ type, status }) =>
            PROBLEM_CONDITIONS.includes(type) && status === 'True',
        )
        .map(({ type, message }) => (
          <Message key={type} severity="error" text={message} />
        ))}
      <RetryNotice workload={workload} />
      {showsGate && blocked && onlyGate ? (
        <UnlessPaused workload={workload} gate={onlyGate}>
          {blocked}
        </UnlessPaused>
      ) : (
        blocked
      )}
    </>
  );
};

/** The gate explains a paused action itself, next to its Continue button. */
function UnlessPaused(props: {
  workload: WorkloadDetail;
  gate: GateView;
  children: ReactNode;
}) {
  const { data, error } = useDossier(props.workload, props.gate);
  const isPaused = data?.actions.some(
    ({ portal }) => portal?.result?.state === 'waiting',
  );
  return error || isPaused === false ? <>{props.children}</> : null;
}

/** The most important message about the run. */
function StateNotice({ workload }: { workload: WorkloadDetail }) {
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
  if (workload.wait) {
    return (
      <Notice severity="info" gutterBottom>
        <WaitReason cluster={workload.cluster} wait={workload.wait} />
      </Notice>
    );
  }
  if (phase === 'Failed') {
    const state = getShownState(workload);
    const severity = state === 'Failed' ? 'error' : 'info';
    // The message of the run has only the beginning of a comment.
    const end =
      state === 'Rejected' &&
      workload.gateHistory.find(({ outcome }) => outcome?.state === state);
    const text = end
      ? formatGateEnd(end)
      : formatRunMessage(workload) ?? t('workload.banner.failed');
    return <Message severity={severity} text={text} />;
  }
  if (
    message &&
    ['Retrying', 'NothingFound'].includes(getShownState(workload))
  ) {
    return <Message severity="warning" text={message} />;
  }
  if (phase !== 'Pending' || !message || workload.blocked) return null;
  const { text, url } = splitBudgetLink(message);
  // Whoever can write the status could otherwise link to any site.
  return url?.startsWith(`${window.location.origin}/`) ? (
    <Message severity="info" text={text}>
      {' '}
      <Link href={url} color="inherit" underline="always">
        {t('workload.banner.budgetRequest')}
      </Link>
    </Message>
  ) : (
    <Message severity="info" text={message} />
  );
}

function Message(props: {
  severity: 'info' | 'warning' | 'error';
  text: string;
  children?: ReactNode;
}) {
  return (
    <Notice
      severity={props.severity}
      style={{ marginBottom: 16, whiteSpace: 'pre-line' }}
    >
      <QuotingText text={props.text} />
      {props.children}
    </Notice>
  );
}
