import Checkbox, { type CheckboxProps } from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { makeStyles } from '@material-ui/core/styles';

/** The checkbox hangs into an indentation of this width. */
export const CHECKBOX_WIDTH = 28;

const useStyles = makeStyles({
  root: { margin: `0 0 0 ${-CHECKBOX_WIDTH - 4}px`, alignItems: 'flex-start' },
  box: { padding: 4, marginRight: 4 },
  label: {
    paddingTop: 3,
    fontSize: '0.9375rem',
    fontWeight: 600,
    overflowWrap: 'anywhere',
  },
});

/** Selects an action, or a group of actions. */
export const ActionCheckbox = (
  props: Pick<CheckboxProps, 'checked' | 'disabled' | 'indeterminate'> & {
    label: string;
    onChange(): void;
  },
) => {
  const { label, ...checkbox } = props;
  const classes = useStyles();
  return (
    <FormControlLabel
      classes={{ root: classes.root, label: classes.label }}
      control={
        <Checkbox
          size="small"
          color="primary"
          className={classes.box}
          {...checkbox}
        />
      }
      label={label}
    />
  );
};
