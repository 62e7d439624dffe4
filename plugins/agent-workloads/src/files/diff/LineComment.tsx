import Button from '@material-ui/core/Button';
import TextField from '@material-ui/core/TextField';
import Typography from '@material-ui/core/Typography';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { useText } from '../../shared/hooks/useText';

const focus = (input: HTMLInputElement | null) => input?.focus();

/** A comment below a line of a diff. It is saved while it is typed: closing it on blur would move what the user is clicking. */
export const LineComment = (props: {
  text: string;
  isEditing: boolean;
  onEdit(isEditing: boolean): void;
  onSave(text: string): void;
}) => {
  const { text, onSave } = props;
  const t = useText();
  return (
    <ButtonRow
      style={{
        margin: 6,
        padding: 8,
        border: '1px solid gray',
        borderRadius: 4,
      }}
    >
      {props.isEditing ? (
        <TextField
          fullWidth
          inputRef={focus}
          defaultValue={text}
          helperText={t('workload.diff.commentHelp')}
          onChange={event => onSave(event.target.value)}
          inputProps={{
            'aria-label': t('workload.diff.comment'),
            onKeyDown({ key, nativeEvent }) {
              if (
                (key === 'Enter' || key === 'Escape') &&
                !nativeEvent.isComposing
              )
                props.onEdit(false);
            },
          }}
        />
      ) : (
        <>
          <Typography variant="body2" dir="auto" style={{ flex: '1 1 160px' }}>
            {text}
          </Typography>
          <Button size="small" onClick={() => props.onEdit(true)}>
            {t('gate.proposal.edit')}
          </Button>
          <Button size="small" onClick={() => onSave('')}>
            {t('workload.diff.deleteComment')}
          </Button>
        </>
      )}
    </ButtonRow>
  );
};
