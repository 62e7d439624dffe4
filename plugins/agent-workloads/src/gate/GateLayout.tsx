import { type ComponentProps, type ReactNode, useRef } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { isRefusal } from '../shared/format/errors';
import { DecisionCard } from './decision/DecisionCard';
import { DecisionJump } from './decision/DecisionJump';
import type { GateReview } from './useGateReview';

const useStyles = makeStyles(theme => ({
  cards: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr)',
    alignItems: 'start',
    columnGap: theme.spacing(2),
    [theme.breakpoints.up('md')]: {
      gridTemplateColumns: 'minmax(0, 1fr) clamp(280px, 30%, 380px)',
    },
  },
  // The form stays visible while people read the evidence. It scrolls if it is taller than the window.
  decision: {
    [theme.breakpoints.up('md')]: {
      position: 'sticky',
      top: theme.spacing(2),
      maxHeight: `calc(100vh - ${theme.spacing(4)}px)`,
      overflowY: 'auto',
    },
  },
}));

type Props = Pick<
  ComponentProps<typeof DecisionCard>,
  'unseen' | 'lacksContext' | 'diffProblems' | 'isDiffLarge' | 'offer'
> & { review: GateReview; children: ReactNode };

/** One gate as two columns: the children show what will happen, and a card has the user's decision. */
export const GateLayout = ({ review, children, ...cardProps }: Props) => {
  const { dossier, actions, questions, decision } = review;
  const classes = useStyles();
  const heading = useRef<HTMLHeadingElement>(null);
  return (
    <div className={classes.cards}>
      <div>
        {decision.mayDecide && <DecisionJump heading={heading} />}
        {children}
      </div>
      <div className={classes.decision}>
        <DecisionCard
          workload={review.workload}
          gate={review.gate}
          proposal={dossier.data && { actions: [...actions], questions }}
          decision={decision}
          isDossierRefused={isRefusal(dossier.error)}
          suspend={review.suspend}
          headingRef={heading}
          {...cardProps}
        />
      </div>
    </div>
  );
};
