import Checkbox, { type CheckboxProps } from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { makeStyles } from '@material-ui/core/styles';

const useStyles = makeStyles({
  root: { marginRight: 0, '& .MuiCheckbox-root': { padding: 4 } },
  label: { fontWeight: 600, overflowWrap: 'anywhere' },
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
      className={classes.root}
      control={<Checkbox size="small" color="primary" {...checkbox} />}
      label={<span className={classes.label}>{label}</span>}
    />
  );
};
