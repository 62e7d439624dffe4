import type { ButtonHTMLAttributes, ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import type {
  ShownGateState,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { StepStateIcon } from './StepStateIcon';

const useStyles = makeStyles(theme => ({
  row: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.5, 1),
    width: '100%',
    padding: theme.spacing(1, 2),
    font: 'inherit',
    fontSize: '0.875rem',
    textAlign: 'left',
    cursor: 'pointer',
    color: theme.palette.text.primary,
    background: 'none',
    border: 0,
    borderTop: `1px solid ${theme.palette.divider}`,
    'ul ul &': { paddingLeft: theme.spacing(5) },
    // No grey background on hover: it would reduce the contrast of the states.
    '&:hover > :first-child': { textDecoration: 'underline' },
    '&[aria-pressed=true]': {
      boxShadow: `inset 4px 0 ${theme.palette.primary.main}`,
    },
    '&:focus-visible': {
      outline: `3px solid ${theme.palette.primary.main}`,
      outlineOffset: -3,
    },
  },
  name: {
    display: '-webkit-box',
    WebkitBoxOrient: 'vertical',
    WebkitLineClamp: 2,
    overflow: 'hidden',
    flex: '1 1 0',
    minWidth: 0,
    fontWeight: 600,
    overflowWrap: 'anywhere',
  },
  // Screen readers still get the name first.
  state: { display: 'flex', order: -1, fontSize: '1rem' },
  aside: {
    display: 'flex',
    alignItems: 'center',
    color: theme.palette.text.secondary,
    fontVariantNumeric: 'tabular-nums',
  },
  note: { flexBasis: '100%', overflowWrap: 'anywhere' },
}));

/** A row in the list of steps, for one step or for many that are folded. */
export const StepRow = (
  props: ButtonHTMLAttributes<HTMLButtonElement> & {
    name: string;
    /** The step whose state the row shows. */
    step: NodeView;
    gate?: ShownGateState;
    aside: ReactNode;
    /** Below the name. */
    note?: ReactNode;
  },
) => {
  const { name, step, gate, aside, note, ...button } = props;
  const classes = useStyles();
  return (
    <button {...button} type="button" className={classes.row}>
      <span className={classes.name}>{name}</span>{' '}
      <StepStateIcon step={step} gate={gate} className={classes.state} />{' '}
      <span className={classes.aside}>{aside}</span>
      {note && <span className={classes.note}>{note}</span>}
    </button>
  );
};
