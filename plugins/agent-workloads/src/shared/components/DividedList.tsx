import { makeStyles } from '@material-ui/core/styles';
import type { HTMLAttributes } from 'react';

const useStyles = makeStyles(theme => ({
  list: {
    listStyle: 'none',
    margin: 0,
    outline: 'none',
    overflowWrap: 'anywhere',
    '& > li': { padding: theme.spacing(1, 0) },
    '& > li + li': { borderTop: `1px solid ${theme.palette.divider}` },
  },
}));

/** A list with lines between its items. `inset` keeps it off the edges of a card. */
export const DividedList = ({
  inset,
  ...rest
}: HTMLAttributes<HTMLElement> & { inset?: boolean }) => (
  <ul
    {...rest}
    className={useStyles().list}
    style={{ padding: inset ? '0 16px' : 0 }}
  />
);
