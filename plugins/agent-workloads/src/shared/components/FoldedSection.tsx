import { type ReactNode, useId } from 'react';
import Paper from '@material-ui/core/Paper';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';

const useStyles = makeStyles(theme => ({
  part: { marginBottom: theme.spacing(2) },
  summary: { padding: theme.spacing(1.5, 2), cursor: 'pointer' },
  title: { display: 'inline', fontSize: '1rem' },
  body: { padding: theme.spacing(0, 2, 1.5) },
}));

/** A part of a page that few people need. */
export const FoldedSection = (props: {
  title: string;
  /** True if it has something that people must see. */
  isOpen?: boolean;
  children: ReactNode;
}) => {
  const classes = useStyles();
  const id = useId();
  return (
    <Paper
      variant="outlined"
      component="section"
      className={classes.part}
      aria-labelledby={id}
    >
      <details open={props.isOpen}>
        <summary className={classes.summary}>
          <Typography
            id={id}
            variant="h6"
            component="h2"
            className={classes.title}
          >
            {props.title}
          </Typography>
        </summary>
        <div className={classes.body}>{props.children}</div>
      </details>
    </Paper>
  );
};
