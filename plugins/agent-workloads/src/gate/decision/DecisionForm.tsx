import { type FormEvent, type ReactNode, useRef, useState } from 'react';
import Button from '@material-ui/core/Button';
import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import type {
  AgentQuestion,
  GateView,
  ProposedAction,
  Selection,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { CommentField } from './CommentField';
import { commentProblem, type Vote } from '../gates';
import { type Draft, isAnswered, isTooLarge } from './selection';
import { hasOwnAnswer, toChangeRequest } from './sendBack';
import type { Decide } from './useDecide';
import { NotSaved } from './NotSaved';
import { gateMessages } from '../texts';
import { focusIn, QuestionFields } from '../proposal/QuestionFields';
import { toneColor } from '../../shared/theme/toneColors';
import { type Text, useText } from '../../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  buttons: {
    display: 'flex',
    flexWrap: 'wrap',
    gap: theme.spacing(1.5),
    marginTop: theme.spacing(1.5),
  },
  approve: { flexBasis: '100%' },
  other: { flex: 1, whiteSpace: 'nowrap' },
  reject: {
    flex: 1,
    color: toneColor(theme, 'failed'),
    borderColor: toneColor(theme, 'failed'),
  },
  alert: { marginBottom: theme.spacing(1.5) },
  effect: { marginTop: theme.spacing(1.5) },
  unseen: { marginTop: theme.spacing(1.5) },
  names: {
    margin: 0,
    paddingLeft: theme.spacing(2.5),
    overflowWrap: 'anywhere',
  },
}));

/** Approve, reject or send back, with a comment. If the user may not decide, it says so before any click. */
export const DecisionForm = (props: {
  viewer: GateView['viewer'];
  /** Names of evidence that the page could not show. Undefined while the evidence loads. */
  unseen?: readonly string[];
  /** Why nobody can approve. A rejection is still possible. */
  problem?: string;
  /** True if a program has asked, so no agent tries again. */
  isRequest?: boolean;
  /** Actions that run after an approval. */
  actions: readonly ProposedAction[];
  /** Says what an approval does. */
  effect: ReactNode;
  /** Says what the portal has begun already. Empty if it has begun nothing. */
  early: string;
  questions: readonly AgentQuestion[];
  draft: Draft;
  /** True if the draft has changes that `selection` lacks, because the proposal is not loaded. */
  isDraftPending: boolean;
  onAnswer(id: string, text: string): void;
  onComment(comment: string): void;
  selection: Selection;
  decide: Decide;
}) => {
  const { viewer, unseen, problem: invalid, actions, effect, decide } = props;
  const { questions, draft, onAnswer, onComment, selection } = props;
  const { comment } = draft;
  const t = useText();
  const classes = useStyles();
  const [tried, setTried] = useState<Vote>();
  // The confirmed names. If more evidence goes missing, the user must confirm again.
  const [confirmed, setConfirmed] = useState<string>();
  const names = JSON.stringify(unseen);
  const seen = unseen?.length === 0 || (unseen && confirmed === names);
  const sending = decide.isPending;
  const reason = useRef<HTMLTextAreaElement>(null);
  const fields = useRef<HTMLDivElement>(null);
  const tooLarge = isTooLarge(selection);
  const changes = toChangeRequest(selection, draft);
  const send = (decision: Vote) => {
    setTried(decision);
    const sent = { approve: selection, sendBack: changes, reject: undefined }[
      decision
    ];
    // Send back needs no answers, but those that it carries must be valid.
    const missing = questions.findIndex(
      one =>
        !isAnswered(draft, one) &&
        (decision === 'approve' || hasOwnAnswer(draft, one)),
    );
    if (commentProblem(decision, comment)) {
      reason.current?.focus();
    } else if (decision !== 'reject' && missing >= 0) {
      focusIn(fields.current?.children[missing]);
    } else {
      decide.mutate({
        decision,
        ...(comment.trim() && { comment: comment.trim() }),
        ...(sent && Object.keys(sent).length > 0 && { selection: sent }),
      });
    }
  };
  const blocked = !viewer.mayDecide || sending;
  const approveText = () => {
    if (sending) {
      return t('gate.decide.sending');
    }
    return viewer.mayDecide && !unseen
      ? t('gate.decide.loading')
      : sayApprove(t, actions);
  };
  const sendBackHelp = () => {
    if (props.early) return 'gate.early.sendBackHelp';
    return props.isRequest
      ? 'gate.decide.sendRequestBackHelp'
      : 'gate.decide.sendBackHelp';
  };
  return (
    <form onSubmit={(event: FormEvent) => event.preventDefault()}>
      <WhyNot viewer={viewer} />
      {invalid && (
        <Alert severity="error" className={classes.alert}>
          <AlertTitle>{t('gate.decide.invalid')}</AlertTitle>
          {invalid}
        </Alert>
      )}
      {decide.error && <NotSaved error={decide.error} />}
      {viewer.mayDecide && (
        <>
          <QuestionFields
            ref={fields}
            questions={questions}
            draft={draft}
            showMissing={tried === 'approve'}
            onAnswer={onAnswer}
          />
          <CommentField
            ref={reason}
            minRows={3}
            value={comment}
            tried={tried}
            disabled={sending}
            help={t('gate.decide.commentHelp')}
            onChange={onComment}
          />
        </>
      )}
      {unseen && unseen.length > 0 && !blocked && (
        <Unseen
          names={unseen}
          confirmed={confirmed === names}
          onConfirm={yes => setConfirmed(yes ? names : undefined)}
        />
      )}
      {effect && (
        <Typography className={classes.effect} role="status">
          {effect}
        </Typography>
      )}
      {tooLarge && <Alert severity="error">{t('gate.decide.tooLarge')}</Alert>}
      <div className={classes.buttons}>
        <Button
          variant="contained"
          color="primary"
          className={classes.approve}
          disabled={blocked || !seen || invalid !== undefined || tooLarge}
          onClick={() => send('approve')}
        >
          {approveText()}
        </Button>
        <Button
          variant="outlined"
          className={blocked ? classes.other : classes.reject}
          disabled={blocked}
          onClick={() => send('reject')}
        >
          {t('gate.decide.reject')}
        </Button>
        <Button
          variant="outlined"
          className={classes.other}
          disabled={blocked || tooLarge || props.isDraftPending}
          title={t(sendBackHelp())}
          onClick={() => send('sendBack')}
        >
          {t('gate.decide.sendBack')}
        </Button>
      </div>
      {changes && viewer.mayDecide && (
        <Typography variant="body2" className={classes.effect}>
          {t(
            props.isRequest
              ? 'gate.decide.changesToRequester'
              : 'gate.decide.changesToAgent',
          )}
        </Typography>
      )}
      {props.early && (
        <Typography variant="body2" className={classes.effect}>
          {t('gate.early.notUndone')} {props.early}
        </Typography>
      )}
    </form>
  );
};

/** Lists evidence that the page could not show. The user must confirm that they know it. */
function Unseen(props: {
  names: readonly string[];
  confirmed: boolean;
  onConfirm(yes: boolean): void;
}) {
  const { names, confirmed, onConfirm } = props;
  const t = useText();
  const classes = useStyles();
  return (
    <Alert severity="warning" className={classes.unseen}>
      <AlertTitle>{t('gate.decide.unseen')}</AlertTitle>
      <ul className={classes.names}>
        {names.map(name => (
          <li key={name}>{name}</li>
        ))}
      </ul>
      <FormControlLabel
        control={
          <Checkbox
            color="primary"
            checked={confirmed}
            onChange={(_, yes) => onConfirm(yes)}
          />
        }
        label={t('gate.decide.seenElsewhere')}
      />
    </Alert>
  );
}

/** Says which actions an approval allows. */
function sayApprove(t: Text, actions: readonly ProposedAction[]): string {
  const destructive = actions.filter(action => action.destructive).length;
  const count = actions.length;
  if (count === 0) {
    return t('gate.decide.approve');
  }
  return destructive > 0
    ? t('gate.decide.approveDestructive', {
        count,
        destructive: String(destructive),
      })
    : t('gate.decide.approveActions', { count });
}

function WhyNot({ viewer }: { viewer: GateView['viewer'] }) {
  const t = useText();
  const classes = useStyles();
  if (viewer.mayDecide) {
    return null;
  }
  const { code, reason } = viewer;
  // A newer backend can send a code that has no text here.
  const isKnown = code !== undefined && Object.hasOwn(gateMessages.why, code);
  return (
    <Alert severity="info" className={classes.alert}>
      <AlertTitle>{t('gate.decide.cannot')}</AlertTitle>
      {isKnown ? t(`gate.why.${code}`) : reason}
    </Alert>
  );
}
