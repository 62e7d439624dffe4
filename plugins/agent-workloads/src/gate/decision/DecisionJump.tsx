import type { RefObject } from 'react';
import { sidebarConfig } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import { useVisible } from '../../shared/hooks/useInView';
import { useText } from '../../shared/hooks/useText';
import { jumpTo } from './jumpTo';

const useStyles = makeStyles(theme => ({
  button: {
    position: 'fixed',
    zIndex: theme.zIndex.speedDial,
    right: theme.spacing(2),
    bottom: theme.spacing(2),
    // On wide pages the form is always visible. There, only keyboard users need this button.
    [theme.breakpoints.up('md')]: {
      '&:not(:focus)': { clipPath: 'inset(50%)', pointerEvents: 'none' },
    },
    [theme.breakpoints.down('xs')]: {
      bottom: theme.spacing(1) + sidebarConfig.mobileSidebarHeight,
    },
  },
  arrived: { [theme.breakpoints.down('sm')]: { display: 'none' } },
}));

/** Scrolls to the heading of the decision from anywhere on the page. */
export const DecisionJump = (props: { heading: RefObject<HTMLElement> }) => {
  const { heading } = props;
  const t = useText();
  const classes = useStyles();
  const isHeadingVisible = useVisible(heading);
  return (
    <Button
      variant="contained"
      color="primary"
      className={`${classes.button} ${isHeadingVisible ? classes.arrived : ''}`}
      onClick={() => heading.current && jumpTo(heading.current)}
    >
      {t('gate.decide.jump')}
    </Button>
  );
};
