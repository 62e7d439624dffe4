import { useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { beginningOf } from '../format/shorten';
import { useText } from '../hooks/useText';

const useStyles = makeStyles(theme => ({
  objective: {
    maxWidth: 900,
    margin: theme.spacing(0.5, 0, 1.5),
    color: theme.palette.text.secondary,
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  more: { padding: 0, minWidth: 0, verticalAlign: 'baseline' },
}));

/** The objective of a run. A long text is folded. */
export const Objective = ({ text }: { text: string }) => {
  const t = useText();
  const classes = useStyles();
  const [whole, setWhole] = useState(false);
  const beginning = beginningOf(text);
  return (
    <p className={classes.objective}>
      {whole ? text : beginning ?? text}
      {beginning && (
        <>
          {' '}
          <Button
            size="small"
            color="primary"
            className={classes.more}
            aria-expanded={whole}
            onClick={() => setWhole(!whole)}
          >
            {t(whole ? 'workload.showLess' : 'workload.showAll')}
          </Button>
        </>
      )}
    </p>
  );
};
