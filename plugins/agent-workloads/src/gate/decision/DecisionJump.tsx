import type { RefObject } from 'react';
import { sidebarConfig } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import type { GateView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useNow } from '../../shared/hooks/useNow';
import { useTimeWords } from '../../shared/hooks/useTimeWords';
import { useVisible } from '../../shared/hooks/useInView';
import { timeLeft } from '../../shared/format/time';
import { jumpTo } from './jumpTo';
import { useText } from '../../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  bar: {
    position: 'fixed',
    zIndex: theme.zIndex.speedDial,
    right: theme.spacing(2),
    bottom: theme.spacing(2),
    display: 'flex',
    alignItems: 'center',
    gap: theme.spacing(2),
    padding: theme.spacing(1, 1, 1, 2),
    color: theme.palette.text.primary,
    background: theme.palette.background.paper,
    border: `1px solid ${theme.palette.divider}`,
    borderRadius: theme.shape.borderRadius,
    boxShadow: theme.shadows[6],
    // On wide pages the form is always visible. There, only keyboard users need this bar.
    [theme.breakpoints.up('md')]: {
      '&:not(:focus-within)': { clipPath: 'inset(50%)', pointerEvents: 'none' },
    },
    [theme.breakpoints.down('xs')]: {
      left: theme.spacing(2),
      justifyContent: 'space-between',
      bottom: theme.spacing(1) + sidebarConfig.mobileSidebarHeight,
    },
  },
  arrived: { [theme.breakpoints.down('sm')]: { display: 'none' } },
}));

/** Shows how long the gate still waits, and scrolls to the decision from anywhere on the page. */
export const DecisionJump = (props: {
  gate: GateView;
  /** Heading of the decision form. */
  heading: RefObject<HTMLElement>;
}) => {
  const { gate, heading } = props;
  const t = useText();
  const classes = useStyles();
  const say = useTimeWords();
  const left = timeLeft(gate.deadline, useNow());
  const there = useVisible(heading);
  return (
    <div className={`${classes.bar} ${there ? classes.arrived : ''}`}>
      <span>
        {left === undefined
          ? t('gate.deadlinePassed')
          : t('workload.banner.left', { left: say.duration(left) })}
      </span>
      <Button
        variant="contained"
        color="primary"
        onClick={() => heading.current && jumpTo(heading.current)}
      >
        {t('gate.decide.jump')}
      </Button>
    </div>
  );
};
