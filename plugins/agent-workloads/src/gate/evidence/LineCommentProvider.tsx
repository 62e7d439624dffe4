import { type ReactNode, useMemo } from 'react';
import { LineComments } from '../../files/diff/LineCommentContext';
import { listLineComments } from '../../files/diff/lineComments';
import type { Decision } from '../decision/useDecision';
import { readsFeedback } from './boundEvidence';

/** Lets an approver comment on the lines of the diffs inside, if somebody will read that. */
export const LineCommentProvider = (props: {
  decision: Decision;
  children: ReactNode;
}) => {
  const { draft, actions, mayDecide, onLineComment: onSave } = props.decision;
  // A string, so that other changes to the comment don't render the diffs again.
  const text = listLineComments(draft.comment).join('\n');
  const value = useMemo(
    () => ({ lines: text.split('\n'), onSave }),
    [text, onSave],
  );
  return (
    <LineComments.Provider
      value={mayDecide && readsFeedback(actions) ? value : undefined}
    >
      {props.children}
    </LineComments.Provider>
  );
};
