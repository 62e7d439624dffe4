import type { ReactNode } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { ButtonRow } from './ButtonRow';

const useStyles = makeStyles(theme => ({
  bar: {
    padding: theme.spacing(1.5, 2),
    borderBottom: `1px solid ${theme.palette.divider}`,
  },
}));

/** A row of controls above a list or a log. */
export const ControlBar = (props: { role?: 'search'; children: ReactNode }) => (
  <ButtonRow
    gap={12}
    style={{ rowGap: 12 }}
    className={useStyles().bar}
    role={props.role}
  >
    {props.children}
  </ButtonRow>
);
