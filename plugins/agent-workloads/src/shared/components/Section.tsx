import { type ReactNode, type Ref, useId } from 'react';
import Paper from '@material-ui/core/Paper';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';

const useStyles = makeStyles(theme => ({
  // With `hidden`, nothing inside could be sticky.
  paper: { marginBottom: theme.spacing(2), minWidth: 0, overflow: 'clip' },
  head: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0, 1),
    padding: theme.spacing(1.5, 2, 0),
  },
  title: {
    margin: 0,
    flex: '1 1 auto',
    fontSize: '1rem',
    overflowWrap: 'anywhere',
  },
  icon: {
    display: 'inline-flex',
    marginRight: theme.spacing(1),
    fontSize: '1.125rem',
    verticalAlign: 'text-bottom',
  },
  body: { padding: theme.spacing(1.5, 2, 2) },
  flush: { padding: 0 },
}));

/** A part of a page with a heading. */
export const Section = (props: {
  title: string;
  /** Before the title. */
  icon?: ReactNode;
  aside?: ReactNode;
  flush?: boolean;
  /** Ref to the heading, to move the focus there. */
  headingRef?: Ref<HTMLHeadingElement>;
  children: ReactNode;
}) => {
  const { title, icon, aside, flush, headingRef, children } = props;
  const classes = useStyles();
  const id = useId();
  return (
    <Paper
      variant="outlined"
      className={classes.paper}
      component="section"
      aria-labelledby={id}
    >
      <div className={classes.head}>
        <Typography
          id={id}
          ref={headingRef}
          tabIndex={headingRef ? -1 : undefined}
          variant="h6"
          component="h2"
          className={classes.title}
        >
          {icon && <span className={classes.icon}>{icon}</span>}
          {title}
        </Typography>
        {aside}
      </div>
      <div className={flush ? classes.flush : classes.body}>{children}</div>
    </Paper>
  );
};
