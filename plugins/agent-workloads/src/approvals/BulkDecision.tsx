import { useRef, useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { Notice } from '../shared/components/Notice';
import { formatTotal } from './formatTotal';
import { type BulkDecisionResult, useDecideAll } from './useDecideAll';
import type { ApprovableGate } from './approvable';
import { CommentField } from '../gate/decision/CommentField';
import { getCommentProblem, type Vote } from '../gate/gates';
import { ControlBar } from '../shared/components/ControlBar';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles({
  comment: { flex: '1 1 240px' },
});

/** Approves or rejects the chosen gates, one after the other. Shows a result for each. */
export const BulkDecision = (props: {
  gates: readonly ApprovableGate[];
  onDone(): void;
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
  const decide = async (decision: 'approve' | 'reject') => {
    setAttemptedVote(decision);
    // Clear the results of the previous selection.
    setResults([]);
    if (getCommentProblem(decision, comment)) {
      field.current?.focus();
      return;
    }
    setBusy(true);
    await decideAll(gates, { decision, comment: comment.trim() }, setResults);
    setBusy(false);
    setComment('');
    setAttemptedVote(undefined);
    onDone();
  };
  const total = formatTotal(
    t,
    gates.flatMap(({ actions }) => actions),
  );
  return (
    <>
      {gates.length > 0 && (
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
            disabled={isBusy}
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
        </ControlBar>
      )}
      <div aria-live="polite">
        {results.map(({ name, problem }) => (
          <Notice key={name} severity={problem ? 'error' : 'success'}>
            <strong>{name}:</strong> {problem ?? t('approvals.saved')}
          </Notice>
        ))}
      </div>
    </>
  );
};
