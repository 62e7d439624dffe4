import type { ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { BulletList } from '../shared/components/BulletList';
import { Muted } from '../shared/components/Muted';
import { QuotingText } from '../shared/components/RefText';
import { RelativeTime } from '../shared/components/Times';
import { useText } from '../shared/hooks/useText';
import { explainGate, isSpotCheck } from './explainGate';
import { formatGateEnd } from './gates';
import { GateStateLabel } from '../shared/components/PhaseLabel';
import { AnswerList } from './decision/AnswerList';
import { getSuppliedAnswers } from './decision/suppliedAnswers';
import type { GateReview } from './useGateReview';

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
    // A long review would push the new proposal off the screen.
    maxHeight: '15em',
    overflowY: 'auto',
    overflowWrap: 'anywhere',
    paddingLeft: theme.spacing(1.5),
    borderLeft: `3px solid ${theme.palette.divider}`,
  },
}));

/** Why the gate waits or how it ended, and what the last attempt was sent back with. */
export const GateSummary = (props: {
  review: GateReview;
  /** Leaves out the sentence about why the gate waits. */
  hidesReason?: boolean;
  /** Labels a closed gate with its state. */
  showsState?: boolean;
  /** Changes that were sent back with the feedback. */
  requested?: ReactNode;
}) => {
  const { workload, gate, isOpen, dossier, shownActions, questions } =
    props.review;
  const { feedback } = workload;
  const t = useText();
  const classes = useStyles();
  const usage = gate.attempt === workload.attempt ? workload.usage : undefined;
  // The reason depends on the actions, so it waits for the dossier.
  const explanation =
    isOpen && (dossier.data || dossier.error)
      ? explainGate(t, gate, shownActions, usage)
      : undefined;
  const answers = getSuppliedAnswers(gate, gate.outcome);
  return (
    <div className={classes.root}>
      {!isOpen && (
        <p>
          {(props.showsState || gate.standing === 'Changed') && (
            <>
              <GateStateLabel state={gate.standing ?? gate.state} />{' '}
            </>
          )}
          <QuotingText text={formatGateEnd(gate)} />{' '}
          <Muted>
            · <RelativeTime at={gate.resolvedAt ?? gate.openedAt} />
          </Muted>
        </p>
      )}
      {answers && <AnswerList answers={answers} questions={questions} />}
      {explanation && !props.hidesReason && (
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
