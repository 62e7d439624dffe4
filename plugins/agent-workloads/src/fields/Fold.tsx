import {
  createContext,
  type ReactNode,
  useContext,
  useEffect,
  useState,
} from 'react';
import { flushSync } from 'react-dom';
import { makeStyles } from '@material-ui/core/styles';

const useStyles = makeStyles(theme => ({
  fold: { borderTop: `1px solid ${theme.palette.divider}` },
  summary: {
    ...theme.typography.body1,
    padding: theme.spacing(1, 0),
    cursor: 'pointer',
  },
  body: { padding: theme.spacing(1, 0, 0, 2) },
}));

const RevealContext = createContext<
  (update: (count: number) => number) => void
>(() => {});

/** Keeps the fold around a field open while the field needs attention. */
export function useReveal(isNeeded: boolean): void {
  const setCount = useContext(RevealContext);
  useEffect(() => {
    if (!isNeeded) return undefined;
    setCount(count => count + 1);
    return () => setCount(count => count - 1);
  }, [isNeeded, setCount]);
}

/** Fields that few people need. They stay mounted, because some of them fill in their own values. */
export const Fold = (props: { title: string; children: ReactNode }) => {
  const classes = useStyles();
  const [isOpened, setOpened] = useState(false);
  const [revealed, setRevealed] = useState(0);
  const isOpen = isOpened || revealed > 0;
  return (
    <details className={classes.fold} open={isOpen}>
      <summary
        className={classes.summary}
        onClick={event => {
          event.preventDefault();
          setOpened(!isOpen);
        }}
      >
        {props.title}
      </summary>
      <div
        className={classes.body}
        // It must not close while somebody corrects a field.
        onFocusCapture={() => setOpened(true)}
        // The browser can show its own validation message only at a visible field.
        onInvalidCapture={() => flushSync(() => setOpened(true))}
      >
        <RevealContext.Provider value={setRevealed}>
          {props.children}
        </RevealContext.Provider>
      </div>
    </details>
  );
};
