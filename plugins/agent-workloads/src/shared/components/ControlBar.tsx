import type { ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';

const useStyles = makeStyles(theme => ({
  bar: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(1),
    padding: theme.spacing(1, 2),
    borderBottom: `1px solid ${theme.palette.divider}`,
  },
}));

/** A row of controls above a list or a log. */
export const ControlBar = (props: { role?: 'search'; children: ReactNode }) => (
  <div className={useStyles().bar} role={props.role}>
    {props.children}
  </div>
);
