import { makeStyles } from '@material-ui/core/styles';

/** Only for screen readers. */
export const visuallyHidden = {
  position: 'absolute',
  width: 1,
  height: 1,
  overflow: 'hidden',
  clipPath: 'inset(50%)',
} as const;

/** Styles for a table with a row for each step. On narrow screens, the cells of a row are below each other. */
export const useRowStyles = makeStyles(theme => ({
  table: {
    // Keeps the heads in view.
    maxHeight: 'calc(100vh - 120px)',
    overflow: 'auto',
    marginTop: theme.spacing(1.5),
    '& svg': { verticalAlign: 'text-bottom' },
  },
  row: {
    display: 'grid',
    gridTemplateColumns: '220px 150px 110px minmax(0, 1fr)',
    gridTemplateAreas: '"name state time chart"',
    columnGap: theme.spacing(2),
    padding: theme.spacing(0, 2),
    borderTop: `1px solid ${theme.palette.divider}`,
    // The browser draws only the rows in view, but finds the text of all of them.
    contentVisibility: 'auto',
    containIntrinsicSize: 'auto 37px',
    '& > *': { padding: theme.spacing(1, 0) },
    [theme.breakpoints.down('sm')]: {
      gridTemplateColumns: 'minmax(0, 1fr) auto',
      gridTemplateAreas: '"name time" "state state" "chart chart"',
      containIntrinsicSize: 'auto 84px',
      '& > *': { padding: theme.spacing(0.5, 0) },
    },
  },
  heads: {
    position: 'sticky',
    top: 0,
    zIndex: 2,
    contentVisibility: 'visible',
    border: 0,
    color: theme.palette.text.secondary,
    fontSize: '0.75rem',
    fontWeight: 600,
    background: theme.palette.background.paper,
    boxShadow: `0 1px ${theme.palette.divider}`,
  },
  /** Hides a column header on narrow screens, where the cells are stacked. */
  wideOnly: { [theme.breakpoints.down('sm')]: visuallyHidden },
  name: {
    gridArea: 'name',
    overflowWrap: 'anywhere',
    fontWeight: 600,
    '& a': {
      color: 'inherit',
      textDecoration: 'none',
      '&:hover': { textDecoration: 'underline' },
    },
  },
  state: { gridArea: 'state' },
  time: { gridArea: 'time', fontVariantNumeric: 'tabular-nums' },
  chart: { gridArea: 'chart', minWidth: 0, position: 'relative' },
}));
