import { type ReactNode, useState } from 'react';
import { makeStyles } from '@material-ui/core/styles';

const useStyles = makeStyles(theme => ({
  summary: {
    padding: theme.spacing(0.75, 0),
    cursor: 'pointer',
    overflowWrap: 'anywhere',
  },
}));

/** A folded part that renders, and so loads, nothing until somebody opens it. */
export const LazyDetails = (props: {
  summary: ReactNode;
  className?: string;
  children: ReactNode;
}) => {
  const classes = useStyles();
  const [isOpen, setOpen] = useState(false);
  return (
    <details
      className={props.className}
      // React also calls this for nested `<details>` elements.
      onToggle={({ currentTarget }) =>
        setOpen(currentTarget.hasAttribute('open'))
      }
    >
      <summary className={classes.summary}>{props.summary}</summary>
      {isOpen && props.children}
    </details>
  );
};
