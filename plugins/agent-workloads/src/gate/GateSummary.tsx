import type { ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import type {
  AgentQuestion,
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { BulletList } from '../shared/components/BulletList';
import { Muted } from '../shared/components/Muted';
import { QuotingText } from '../shared/components/RefText';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';
import { explainGate, isSpotCheck } from './explainGate';
import { formatGateEnd } from './gates';
import type { EvaluatedAction } from './proposal/proposal';
import { GateStateLabel } from '../shared/components/PhaseLabel';
import { AnswerList } from './decision/AnswerList';
import { getSuppliedAnswers } from './decision/suppliedAnswers';

const useStyles = makeStyles(theme => ({
  root: {
    display: 'grid',
    gap: theme.spacing(0.5),
    overflowWrap: 'anywhere',
    whiteSpace: 'pre-wrap',
    '& > p': { margin: 0 },
  },
  feedback: {
    margin: 0,
    paddingLeft: theme.spacing(1.5),
    borderLeft: `3px solid ${theme.palette.divider}`,
  },
}));

/** Why the gate waits or how it ended, and what the last attempt was sent back with. */
export const GateSummary = (props: {
  gate: GateView;
  /** Undefined while they load, because the reason depends on them. */
  actions?: readonly EvaluatedAction[];
  usage?: WorkloadDetail['usage'];
  questions: readonly AgentQuestion[];
  isConnected: boolean;
  feedback?: string;
  /** Changes that were sent back with the feedback. */
  requested?: ReactNode;
}) => {
  const { gate, actions, feedback } = props;
  const t = useText();
  const classes = useStyles();
  const isOpen = gate.state === 'Waiting';
  const explanation =
    isOpen && actions ? explainGate(t, gate, actions, props.usage) : undefined;
  const answers = getSuppliedAnswers(gate, gate.outcome);
  // Every gate in a connected namespace is manual, so that needs no explanation.
  const isObvious = props.isConnected && gate.policy?.verdict !== 'deny';
  const isEndedElsewhere = props.isConnected && !gate.outcome;
  return (
    <div className={classes.root}>
      {!isOpen && (
        <p>
          {isEndedElsewhere && (
            <>
              <GateStateLabel state={gate.state} />{' '}
            </>
          )}
          <QuotingText text={formatGateEnd(gate)} />{' '}
          <Muted>
            · <RelativeTime at={gate.resolvedAt ?? gate.openedAt} />
          </Muted>
        </p>
      )}
      {answers && <AnswerList answers={answers} questions={props.questions} />}
      {explanation && !isObvious && (
        <p>
          {' '}
          {isSpotCheck(gate.policy) || gate.policy?.verdict === 'deny' ? (
            <strong>{explanation.sentence}</strong>
          ) : (
            <Muted>{explanation.sentence}</Muted>
          )}
        </p>
      )}
      {explanation && <BulletList items={explanation.objections} />}
      {feedback && (
        <>
          <Muted as="p">{t('gate.feedback')}</Muted>
          <blockquote className={classes.feedback}>{feedback}</blockquote>
        </>
      )}
      {props.requested}
    </div>
  );
};
