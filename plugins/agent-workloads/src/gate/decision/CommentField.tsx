import { forwardRef, useId } from 'react';
import TextField, { type TextFieldProps } from '@material-ui/core/TextField';
import { useText } from '../../shared/hooks/useText';
import { getByteLength, getCommentProblem, type Vote } from '../gates';

/** The comment on a decision. It keeps its lines, and says at once if it is too long. */
export const CommentField = forwardRef<
  HTMLTextAreaElement,
  Pick<TextFieldProps, 'className' | 'disabled' | 'minRows'> & {
    value: string;
    /** What the user tried to do. Some decisions need a comment. */
    attemptedVote?: Vote;
    /** Send back takes a longer comment. */
    canSendBack?: boolean;
    help?: string;
    onChange(comment: string): void;
  }
>((props, ref) => {
  const { value, attemptedVote, canSendBack, help, onChange, ...rest } = props;
  const t = useText();
  // Until the user chooses, only a comment that fits no decision is a problem.
  const mostLenient = canSendBack && value.trim() ? 'sendBack' : 'approve';
  const problem = getCommentProblem(attemptedVote ?? mostLenient, value);
  const problems = {
    required: t('gate.decide.commentRequired'),
    tooLong: t(`gate.decide.${canSendBack ? 'feedback' : 'comment'}TooLong`, {
      bytes: String(getByteLength(value)),
    }),
  };
  return (
    <TextField
      {...rest}
      id={useId()}
      inputRef={ref}
      fullWidth
      multiline
      maxRows={10}
      label={t('gate.decide.comment')}
      value={value}
      error={problem !== undefined}
      helperText={problem ? problems[problem] : help}
      onChange={event => onChange(event.target.value)}
    />
  );
});
