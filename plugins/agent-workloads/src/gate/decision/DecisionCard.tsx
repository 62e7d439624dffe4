import type { ReactNode, Ref } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import type {
  GateView,
  Proposal,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { RefText } from '../../shared/components/RefText';
import { Section } from '../../shared/components/Section';
import { type Text, useText } from '../../shared/hooks/useText';
import { useUserEntityRef } from '../../shared/hooks/usePeople';
import { isInherited } from '../gates';
import { SignedRecordButton } from '../outcome/SignedRecordButton';
import { gateMessages } from '../texts';
import { DecisionForm } from './DecisionForm';
import { DecisionList } from './DecisionList';
import { DecisionResult, NextGate } from './DecisionResult';
import { DraftNotice } from './DraftNotice';
import { DecisionError } from './DecisionError';
import { formatRule } from './formatRule';
import { InheritedNote } from './InheritedNote';
import { RemindButton } from './RemindButton';
import { AssignmentControls } from './AssignmentControls';
import { UnsentText } from './UnsentText';
import type { Decision } from './useDecision';
import { useActiveStops } from '../../stop/useStops';
import type { SuspendDetails } from '../context/plainGate';
import { getSuppliedAnswers } from './suppliedAnswers';

const useStyles = makeStyles(theme => ({
  parts: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr)',
    gap: theme.spacing(1.5),
    overflowWrap: 'anywhere',
  },
}));

/** The user's decision, or why they can't make one, and who has decided so far. */
export const DecisionCard = (props: {
  workload: WorkloadDetail;
  gate: GateView;
  /** Undefined while it loads. */
  proposal?: Proposal;
  decision: Decision;
  /** Names of evidence that the page could not show. Undefined while the evidence loads. */
  unseen?: readonly string[];
  diffProblems?: readonly string[];
  isDiffLarge?: boolean;
  suspend?: SuspendDetails;
  lacksContext?: boolean;
  /** The signed record needs the same access. */
  isDossierRefused?: boolean;
  headingRef: Ref<HTMLHeadingElement>;
  offer?: ReactNode;
}) => {
  const { workload, gate, proposal, decision } = props;
  const {
    diffProblems = [],
    isDiffLarge = false,
    lacksContext = false,
  } = props;
  const { name, decide, saved, mayDecide } = decision;
  const t = useText();
  const classes = useStyles();
  const me = useUserEntityRef();
  const isStopped = useActiveStops(workload).length > 0;
  const isOpen = gate.state === 'Waiting';
  const { given, missing } = gate;
  const { requiredApprovals = 1, rules } = gate.terms;
  const deniedSelection =
    gate.policy?.verdict === 'deny' ? undefined : gate.policy?.deniedEdit;
  // The policy engine is unavailable, for example.
  const isStuck =
    !rules && given.length >= requiredApprovals && missing.length > 0;
  const isOnlyOneNeeded =
    mayDecide &&
    !rules &&
    requiredApprovals === 1 &&
    missing.length < 2 &&
    gate.policy?.verdict !== 'deny';
  const waitingFor = (
    <RefText
      text={t('gate.waitingFor', { missing: missing.join(t('gate.and')) })}
    />
  );
  return (
    <Section
      title={t(mayDecide || saved ? 'gate.decide.title' : 'gate.decide.others')}
      headingRef={props.headingRef}
    >
      <div className={classes.parts}>
        {decision.error && <DecisionError error={decision.error} />}
        {name && !mayDecide && !decide.isPending && (
          <UnsentText
            name={name}
            questions={proposal?.questions}
            sent={decision.ownDecisions}
            given={decision.last?.selection?.answers}
          />
        )}
        {isOpen && gate.problem && (
          <Notice
            severity="error"
            title={t(
              workload.connection
                ? 'gate.decide.blocked'
                : 'gate.decide.invalid',
            )}
          >
            {gate.problem}
          </Notice>
        )}
        {gate.outdated && (
          <Notice severity="warning" title={t('gate.last.outdated')}>
            <RefText
              text={t('gate.last.outdatedText', {
                people: gate.outdated.join(t('gate.and')),
              })}
            />
          </Notice>
        )}
        {isOpen && deniedSelection && (
          <Notice severity="warning" title={t('gate.last.denied')}>
            {deniedSelection}
          </Notice>
        )}
        {rules?.map(rule => (
          <div key={rule.name}>
            <RefText text={formatRule(t, rule)} />
          </div>
        ))}
        {name && mayDecide && <DraftNotice name={name} />}
        {mayDecide && (
          <DecisionForm
            gate={gate}
            proposal={proposal}
            decision={decision}
            unseen={props.unseen}
            diffProblems={diffProblems}
            isDiffLarge={isDiffLarge}
            workload={workload}
            suspend={props.suspend}
            lacksContext={lacksContext}
            isStopped={isStopped}
          />
        )}
        {saved && (
          <DecisionResult
            workload={workload}
            gate={gate}
            decision={saved.decision}
            answers={getSuppliedAnswers(gate, saved)}
          />
        )}
        {gate.nobodyLeft && (
          <Notice severity="warning" title={t('gate.nobodyLeft')}>
            <RefText text={gate.nobodyLeft} />
          </Notice>
        )}
        {isOpen && !deniedSelection && isStuck && (
          <Notice severity="warning" title={t('gate.last.stuck')}>
            {waitingFor}
          </Notice>
        )}
        {isOpen &&
          !deniedSelection &&
          !isStuck &&
          !gate.nobodyLeft &&
          !isOnlyOneNeeded &&
          missing.length > 0 && <div role="status">{waitingFor}</div>}
        {/* The run's notice names a problem with the cluster. */}
        {isOpen && !mayDecide && !saved && !workload.writeProblem && (
          <Muted as="div">{formatRefusal(t, gate, me)}</Muted>
        )}
        {isOpen && gate.escalatedAt && <div>{t('gate.escalated')}</div>}
        {props.offer}
        {saved && <NextGate uid={workload.uid} nodeId={gate.nodeId} />}
        <RemindButton workload={workload} gate={gate} />
        {isOpen && !(saved && gate.viewer.mayDecide) && (
          <AssignmentControls workload={workload} gate={gate} />
        )}
        {isInherited(workload, gate) ? (
          <InheritedNote workload={workload} gate={gate} />
        ) : (
          <>
            <DecisionList gate={gate} proposal={proposal} />
            {!props.isDossierRefused && (
              <SignedRecordButton workload={workload} gate={gate} />
            )}
          </>
        )}
      </div>
    </Section>
  );
};

function formatRefusal(t: Text, { viewer, terms }: GateView, me?: string) {
  const { code, reason } = viewer;
  if (code === 'self-approval' && !me) return reason;
  if (
    code === 'self-approval' &&
    me?.toLowerCase() !== terms.requester?.toLowerCase()
  )
    return t('gate.why.author');
  // A newer backend can send a code that has no text here.
  return code !== undefined && Object.hasOwn(gateMessages.why, code)
    ? t(`gate.why.${code}`)
    : reason;
}
