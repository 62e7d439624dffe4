import { makeStyles } from '@material-ui/core/styles';
import Table from '@material-ui/core/Table';
import TableBody from '@material-ui/core/TableBody';
import TableCell from '@material-ui/core/TableCell';
import TableContainer from '@material-ui/core/TableContainer';
import TableHead from '@material-ui/core/TableHead';
import TableRow from '@material-ui/core/TableRow';
import { type ReactNode, memo } from 'react';
import { useIsNarrow } from '../hooks/useIsNarrow';
import { DividedList } from './DividedList';

export type Column<Row> = {
  title: ReactNode;
  /** Columns without one share the rest. */
  width?: number | string;
  align?: 'right';
  sortDirection?: 'asc' | 'desc' | false;
  /** Left out of the list that narrow screens show. */
  isWideOnly?: boolean;
  render(row: Row): ReactNode;
};

const useStyles = makeStyles(theme => ({
  table: {
    '& td, & th': {
      padding: theme.spacing(1),
      lineHeight: 1.45,
      // Backstage would break words after any letter.
      wordBreak: 'normal',
      overflowWrap: 'anywhere',
      '&:first-child': { paddingLeft: theme.spacing(2) },
      '&:last-child': { paddingRight: theme.spacing(2) },
    },
    '& th': {
      overflowWrap: 'break-word',
      fontSize: '0.75rem',
      fontWeight: 600,
      color: theme.palette.text.secondary,
    },
  },
}));

const Memoized = memo(
  (props: { deps: unknown[]; render(): ReactNode }) => props.render(),
  (before, after) => before.deps.every((dep, at) => dep === after.deps[at]),
);

/** A table defined by its columns. Narrow screens get a list, so that nothing is out of view. */
export function DataTable<Row>(props: {
  label: string;
  columns: ReadonlyArray<Column<Row>>;
  rows: readonly Row[];
  getKey(row: Row, index: number): string | number;
  /** What a row's cells depend on besides the row. With it, only the rows that changed render again. */
  getDeps?(row: Row): unknown[];
  /** Reserves room, so that rows don't move when their content changes. */
  rowHeight?: number;
  /** Stays a table on narrow screens, for figures that mean nothing without their heading. */
  scrolls?: boolean;
}) {
  const { label, columns, rows, getKey, scrolls } = props;
  const classes = useStyles();
  if (useIsNarrow() && !scrolls)
    return (
      <DividedList inset aria-label={label}>
        {rows.map((row, index) => (
          <li key={getKey(row, index)}>
            {columns.map(
              ({ isWideOnly, render }, at) =>
                !isWideOnly && (
                  <div key={at} style={{ margin: '4px 0' }}>
                    {render(row)}
                  </div>
                ),
            )}
          </li>
        ))}
      </DividedList>
    );
  const renderRow = (row: Row) => (
    <TableRow hover style={{ height: props.rowHeight }}>
      {columns.map(({ align, render }, at) => (
        <TableCell
          key={at}
          align={align}
          role={scrolls && at === 0 ? 'rowheader' : undefined}
        >
          {render(row)}
        </TableCell>
      ))}
    </TableRow>
  );
  return (
    <TableContainer tabIndex={scrolls ? 0 : undefined}>
      <Table
        size="small"
        style={{
          minWidth: Math.max(900, 94 * columns.length),
          // Columns grow with the text's size, so that their headings stay whole.
          tableLayout: scrolls ? 'auto' : 'fixed',
        }}
        className={classes.table}
        aria-label={label}
      >
        <TableHead>
          <TableRow>
            {columns.map(({ title, width, align, sortDirection }, at) => (
              <TableCell
                key={at}
                style={{ width }}
                align={align}
                sortDirection={sortDirection}
              >
                {title}
              </TableCell>
            ))}
          </TableRow>
        </TableHead>
        <TableBody>
          {rows.map((row, index) => (
            <Memoized
              key={getKey(row, index)}
              deps={[row, ...(props.getDeps?.(row) ?? [columns])]}
              render={() => renderRow(row)}
            />
          ))}
        </TableBody>
      </Table>
    </TableContainer>
  );
}
