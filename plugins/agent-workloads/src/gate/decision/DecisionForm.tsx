import { type FormEvent, useRef, useState } from 'react';
import Button from '@material-ui/core/Button';
import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { makeStyles } from '@material-ui/core/styles';
import type {
  GateView,
  Proposal,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { BulletList } from '../../shared/components/BulletList';
import { Notice } from '../../shared/components/Notice';
import { listFailedChecks, readsFeedback } from '../evidence/boundEvidence';
import { CommentField } from './CommentField';
import { getCommentProblem, type Vote } from '../gates';
import {
  toDraft,
  isAnswered,
  isTooLarge,
  getSelectedActions,
  toSelection,
} from './selection';
import { SelectionEffect } from './SelectionEffect';
import { hasOwnAnswer, toChangeRequest } from './sendBack';
import type { Decision } from './useDecision';
import { NewerRunConfirmation } from './NewerRunConfirmation';
import { LastApproval } from './LastApproval';
import { formatEarlyActions } from '../proposal/early';
import { isEarly, isSelectable } from '../proposal/proposal';
import { isEqual } from '../../shared/isEqual';
import { focusFirstInput, QuestionFields } from '../proposal/QuestionFields';
import { toneColor } from '../../shared/theme/toneColors';
import { useText } from '../../shared/hooks/useText';
import {
  getRejectionUnderStop,
  isPlainGate,
  type SuspendDetails,
} from '../context/plainGate';
import { ParameterChanges } from '../context/ParameterChanges';
import { isRequest } from '../request';

const useStyles = makeStyles(theme => ({
  form: {
    '& > p, & > [role=status] > p, & > [role=alert]': {
      margin: theme.spacing(1.5, 0),
    },
    '& > :first-child': { marginTop: 0 },
  },
  buttons: {
    display: 'grid',
    gridTemplateColumns: '1fr 1fr',
    gap: theme.spacing(1),
    marginTop: theme.spacing(1.5),
  },
  approve: { gridColumn: '1 / -1' },
  reject: {
    color: toneColor(theme, 'failed'),
    '&:last-child': { gridColumn: '1 / -1' },
  },
}));

/** Approve, reject or send back, with a comment. */
export const DecisionForm = (props: {
  workload: WorkloadDetail;
  gate: GateView;
  /** Undefined while it loads. */
  proposal?: Proposal;
  decision: Decision;
  /** Names of evidence that the page could not show. Undefined while the evidence loads. */
  unseen?: readonly string[];
  /** Why a diff isn't shown whole. No confirmation makes up for that. */
  diffProblems: readonly string[];
  isDiffLarge: boolean;
  suspend?: SuspendDetails;
  /** True if the page can't show what the gate asks about, and no confirmation makes up for that. */
  lacksContext: boolean;
  /** True during an emergency stop. */
  isStopped: boolean;
}) => {
  const { workload, gate, proposal, unseen, diffProblems, isStopped } = props;
  // The page updates itself, so the gate can change between the review and the click.
  const [reviewed, setReviewed] = useState(gate.revision?.number);
  const hasChanged = reviewed !== gate.revision?.number;
  const isBlocked =
    hasChanged ||
    !props.decision.newerRuns.isConfirmed ||
    gate.problem !== undefined ||
    props.lacksContext ||
    (workload.connection && gate.evidenceChanged) ||
    diffProblems.length > 0 ||
    gate.policy?.verdict === 'deny';
  const { actions, draft, decide, last, onAnswer, onComment } = props.decision;
  const { comment } = draft;
  const questions = proposal?.questions ?? [];
  const allowed = { actions: actions.filter(isSelectable), questions };
  const proposed = actions.filter(action => !isEarly(action)).length;
  const selected = getSelectedActions(allowed.actions, draft);
  const selection = toSelection(draft, allowed);
  // Send back would lose the changes of a draft while the proposal is not loaded.
  const isDraftPending =
    !proposal &&
    draft.excluded.size + draft.edited.size + draft.answers.size > 0;
  const t = useText();
  const classes = useStyles();
  const [attemptedVote, setAttemptedVote] = useState<Vote>();
  // The confirmed names. If more evidence goes missing, the user must confirm again.
  const [confirmed, setConfirmed] = useState<string>();
  const names = JSON.stringify(unseen);
  const isEvidenceSeen =
    unseen?.length === 0 || (unseen && confirmed === names);
  const sending = decide.isPending;
  const commentRef = useRef<HTMLTextAreaElement>(null);
  const fields = useRef<HTMLDivElement>(null);
  const tooLarge = isTooLarge(selection);
  const changes = toChangeRequest(selection, draft);
  const send = (decision: Vote) => {
    setAttemptedVote(decision);
    const sent = { approve: selection, sendBack: changes, reject: undefined }[
      decision
    ];
    // Send back needs no answers, but those that it carries must be valid.
    const missing = questions.findIndex(
      one =>
        !isAnswered(draft, one) &&
        (decision === 'approve' || hasOwnAnswer(draft, one)),
    );
    if (getCommentProblem(decision, comment)) {
      commentRef.current?.focus();
    } else if (decision !== 'reject' && missing >= 0) {
      focusFirstInput(fields.current?.children[missing]);
    } else {
      decide.mutate({
        decision,
        ...(comment.trim() && { comment: comment.trim() }),
        ...(sent && Object.keys(sent).length > 0 && { selection: sent }),
      });
    }
  };
  const isPlain = isPlainGate(workload, gate);
  const getApproveLabel = () => {
    if (sending) return t('gate.decide.sending');
    if (!unseen) return t('gate.decide.loading');
    if (isPlain && questions.length > 0) return t('gate.decide.submit');
    if (listFailedChecks(selected).length > 0)
      return t('gate.decide.approveAnyway');
    return actions.length > 1 && selected.length > 0
      ? t('gate.decide.approveActions', { count: selected.length })
      : t('gate.decide.approve');
  };
  const { sendBackProblem, parameterChanges } = workload.controls ?? {};
  const takesFeedback =
    !workload.connection && !workload.replacedByBatch && readsFeedback(actions);
  const canSendBack = takesFeedback && !sendBackProblem;
  const early = formatEarlyActions(t, actions);
  const recipient = isRequest(workload) ? 'requester' : 'agent';
  return (
    <form
      className={classes.form}
      onSubmit={(event: FormEvent) => event.preventDefault()}
    >
      <LastApproval
        gate={gate}
        last={last}
        questions={questions}
        isDifferent={
          !isEqual(
            selection,
            toSelection(toDraft(last?.selection, actions), allowed),
          )
        }
      />
      <QuestionFields
        ref={fields}
        questions={questions}
        draft={draft}
        showMissing={attemptedVote === 'approve'}
        onAnswer={onAnswer}
      />
      <CommentField
        ref={commentRef}
        minRows={2}
        value={comment}
        attemptedVote={attemptedVote}
        canSendBack={canSendBack}
        disabled={sending}
        onChange={onComment}
      />
      {diffProblems.length > 0 && (
        <Notice severity="error" title={t('gate.decide.diff.title')}>
          {diffProblems.join(' ')}
        </Notice>
      )}
      {unseen && unseen.length > 0 && !sending && diffProblems.length === 0 && (
        <MissingEvidenceNotice
          names={unseen}
          confirmed={confirmed === names}
          onConfirm={checked => setConfirmed(checked ? names : undefined)}
        />
      )}
      <SelectionEffect
        proposed={proposed}
        selected={selected}
        changed={Object.keys(selection.edited ?? {}).length}
      />
      {tooLarge && (
        <Notice severity="error">
          {t(isPlain ? 'gate.answers.tooLarge' : 'gate.decide.tooLarge')}
        </Notice>
      )}
      {hasChanged && (
        <Notice severity="warning" title={t('gate.revision.justChanged')}>
          <Button
            variant="outlined"
            color="inherit"
            size="small"
            onClick={() => setReviewed(gate.revision?.number)}
          >
            {t('gate.revision.confirm')}
          </Button>
        </Notice>
      )}
      <NewerRunConfirmation check={props.decision.newerRuns} />
      {props.lacksContext && !sending && (
        <Notice severity="warning">{t('gate.context.required')}</Notice>
      )}
      {isStopped && (
        <Notice severity="warning">
          {workload.connection
            ? `${t('stop.connectedGate')} ${t(
                `stop.reject.${getRejectionUnderStop(props.suspend)}`,
              )}`
            : t('stop.gate')}
        </Notice>
      )}
      <div className={classes.buttons}>
        <Button
          variant="contained"
          color="primary"
          className={classes.approve}
          disabled={
            sending || !isEvidenceSeen || isBlocked || tooLarge || isStopped
          }
          onClick={() => send('approve')}
        >
          {getApproveLabel()}
        </Button>
        <Button
          variant="outlined"
          className={classes.reject}
          disabled={sending}
          onClick={() => send('reject')}
        >
          {t('gate.decide.reject')}
        </Button>
        {canSendBack && (
          <Button
            variant="outlined"
            disabled={sending || tooLarge || isDraftPending || isStopped}
            title={t(`gate.decide.sendBackTo.${isPlain ? 'run' : recipient}`)}
            onClick={() => send('sendBack')}
          >
            {t('gate.decide.sendBack')}
          </Button>
        )}
      </div>
      {canSendBack && !isPlain && props.isDiffLarge && (
        <p>{t('gate.decide.diff.notHandedBack')}</p>
      )}
      {canSendBack && changes && (
        <p>{t(`gate.decide.changesTo.${recipient}`)}</p>
      )}
      {canSendBack && !isRequest(workload) && (
        <ParameterChanges
          title={t('gate.parameterChange.sendBack')}
          changes={parameterChanges}
        />
      )}
      {takesFeedback && sendBackProblem && <p>{sendBackProblem}.</p>}
      {early && (
        <p>
          {t('gate.early.notUndone')} {early}
        </p>
      )}
    </form>
  );
};

/** Lists evidence that the page could not show. The user must confirm that they know it. */
function MissingEvidenceNotice(props: {
  names: readonly string[];
  confirmed: boolean;
  onConfirm(checked: boolean): void;
}) {
  const { names, confirmed, onConfirm } = props;
  const t = useText();
  return (
    <Notice severity="warning" title={t('gate.decide.unseen')}>
      <BulletList items={names} />
      <FormControlLabel
        control={
          <Checkbox
            color="primary"
            checked={confirmed}
            onChange={(_, checked) => onConfirm(checked)}
          />
        }
        label={t('gate.decide.seenElsewhere')}
      />
    </Notice>
  );
}
