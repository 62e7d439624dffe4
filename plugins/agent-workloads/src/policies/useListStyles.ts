import { makeStyles } from '@material-ui/core/styles';

/** A list with a line between its items. */
export const useListStyles = makeStyles(theme => ({
  list: { listStyle: 'none', margin: 0, padding: 0 },
  item: {
    padding: theme.spacing(0.75, 0),
    overflowWrap: 'anywhere',
    '& + &': { borderTop: `1px solid ${theme.palette.divider}` },
  },
  part: { marginTop: theme.spacing(2), overflowWrap: 'anywhere' },
  lead: { marginTop: theme.spacing(1.5), fontWeight: 600 },
  quiet: { color: theme.palette.text.secondary },
}));
