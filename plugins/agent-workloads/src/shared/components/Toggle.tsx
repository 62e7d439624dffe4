import { makeStyles } from '@material-ui/core/styles';
import ToggleButton from '@material-ui/lab/ToggleButton';
import ToggleButtonGroup from '@material-ui/lab/ToggleButtonGroup';

export const useToggleStyles = makeStyles(theme => ({
  toggle: {
    textTransform: 'none',
    padding: theme.spacing(0.5, 2),
    color: theme.palette.text.secondary,
    '&.Mui-selected': { color: theme.palette.text.primary, fontWeight: 700 },
  },
}));

/** Two buttons that switch between two views of a list. */
export const Toggle = (props: {
  label: string;
  off: string;
  on: string;
  value: boolean;
  onChange(value: boolean): void;
}) => {
  const classes = useToggleStyles();
  return (
    <ToggleButtonGroup
      exclusive
      size="small"
      value={props.value}
      aria-label={props.label}
      onChange={(_, value: boolean | null) =>
        value !== null && props.onChange(value)
      }
    >
      <ToggleButton value={false} className={classes.toggle}>
        {props.off}
      </ToggleButton>
      <ToggleButton value className={classes.toggle}>
        {props.on}
      </ToggleButton>
    </ToggleButtonGroup>
  );
};
