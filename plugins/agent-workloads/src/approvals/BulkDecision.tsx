import { useRef, useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { addAmounts } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../shared/components/Notice';
import { formatTotal } from './formatTotal';
import { type BulkDecisionResult, useDecideAll } from './useDecideAll';
import type { ChosenGate } from './approvable';
import { CommentField } from '../gate/decision/CommentField';
import { getCommentProblem, type Vote } from '../gate/gates';
import { ControlBar } from '../shared/components/ControlBar';
import { useText } from '../shared/hooks/useText';
import { Muted } from '../shared/components/Muted';
import { isOutcomeUnknown } from '../shared/format/errors';
import { covers, useActiveStops } from '../stop/useStops';
import { RejectDialog } from './RejectDialog';

const useStyles = makeStyles(theme => ({
  bar: {
    // On a phone, most rows are selected far below the buttons.
    [theme.breakpoints.down('xs')]: {
      position: 'sticky',
      top: 0,
      zIndex: 2,
      background: theme.palette.background.paper,
    },
  },
  comment: { flex: '1 1 240px' },
}));

function getSeverity(error?: Error) {
  if (!error) return 'success';
  return isOutcomeUnknown(error) ? 'warning' : 'error';
}

/** Approves or rejects the chosen gates, one after the other. Shows a result for each. */
export const BulkDecision = (props: {
  gates: readonly ChosenGate[];
  /** Gets the gates whose decision was saved. */
  onDone(decided: readonly ChosenGate[]): void;
}) => {
  const { gates, onDone } = props;
  const t = useText();
  const classes = useStyles();
  const decideAll = useDecideAll();
  const [comment, setComment] = useState('');
  const [attemptedVote, setAttemptedVote] = useState<Vote>();
  const [isBusy, setBusy] = useState(false);
  const [results, setResults] = useState<readonly BulkDecisionResult[]>([]);
  const field = useRef<HTMLTextAreaElement>(null);
  const resultList = useRef<HTMLDivElement>(null);
  // A copy, because the list drops each gate as soon as it is decided.
  const [rejecting, setRejecting] = useState<readonly ChosenGate[]>();
  const rejectOnly = gates.filter(gate => !gate.isApprovable).length;
  const stops = useActiveStops();
  const stopped = gates.filter(({ workload }) =>
    stops.some(stop => covers(stop, workload)),
  ).length;
  const submit = async (
    decision: 'approve' | 'reject',
    chosen: readonly ChosenGate[],
  ) => {
    setRejecting(undefined);
    setBusy(true);
    const decided = await decideAll(
      chosen,
      { decision, comment: comment.trim() },
      setResults,
    );
    setBusy(false);
    if (decided.length === chosen.length) setComment('');
    setAttemptedVote(undefined);
    onDone(decided);
    resultList.current?.scrollIntoView({ block: 'end' });
  };
  const decide = async (decision: 'approve' | 'reject') => {
    setAttemptedVote(decision);
    // Clear the results of the previous selection.
    setResults([]);
    if (getCommentProblem(decision, comment)) {
      field.current?.focus();
      return;
    }
    if (decision === 'reject' && rejectOnly > 0) setRejecting(gates);
    else await submit(decision, gates);
  };
  const total = formatTotal(
    t,
    addAmounts(gates.flatMap(({ actions }) => actions)),
  );
  return (
    <>
      {gates.length > 0 && (
        <div className={classes.bar}>
          <ControlBar>
            <CommentField
              ref={field}
              className={classes.comment}
              value={comment}
              attemptedVote={attemptedVote}
              disabled={isBusy}
              onChange={setComment}
            />
            <Button
              variant="contained"
              color="primary"
              disabled={isBusy || rejectOnly > 0 || stopped > 0}
              aria-keyshortcuts="a"
              onClick={() => decide('approve')}
            >
              {[t('approvals.approve', { count: gates.length }), total]
                .filter(Boolean)
                .join(' · ')}
            </Button>
            <Button
              variant="outlined"
              disabled={isBusy}
              aria-keyshortcuts="r"
              onClick={() => decide('reject')}
            >
              {t('approvals.reject', { count: gates.length })}
            </Button>
            {rejectOnly > 0 && (
              <Muted>{t('approvals.onlyReject', { count: rejectOnly })}</Muted>
            )}
            {stopped > 0 && (
              <Muted>{t('approvals.stopped', { count: stopped })}</Muted>
            )}
          </ControlBar>
        </div>
      )}
      {rejecting && (
        <RejectDialog
          gates={rejecting}
          onConfirm={shown => submit('reject', shown)}
          onClose={() => setRejecting(undefined)}
        />
      )}
      <div ref={resultList} aria-live="polite">
        {results.map(({ name, error }) => (
          <Notice key={name} severity={getSeverity(error)}>
            <strong>{name}:</strong> {error?.message ?? t('approvals.saved')}
          </Notice>
        ))}
      </div>
    </>
  );
};
