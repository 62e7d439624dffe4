import { showDirectionControls } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useMemo } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import Table from '@material-ui/core/Table';
import TableBody from '@material-ui/core/TableBody';
import TableCell from '@material-ui/core/TableCell';
import TableContainer from '@material-ui/core/TableContainer';
import TableHead from '@material-ui/core/TableHead';
import TableRow from '@material-ui/core/TableRow';
import Typography from '@material-ui/core/Typography';
import { readCsv } from './csv';
import { useText } from '../shared/hooks/useText';

/** Browsers are slow with more cells. The download has all. */
const MAX_ROWS = 1000;
/** Totals are at the end. */
const LAST_ROWS = 100;
const MAX_COLUMNS = 50;

const useStyles = makeStyles(theme => ({
  table: { maxHeight: 480 },
  cell: {
    maxWidth: 400,
    // Words and numbers stay whole, also with Backstage's theme. The table scrolls instead.
    overflowWrap: 'break-word',
    wordBreak: 'normal',
    whiteSpace: 'pre-wrap',
    padding: theme.spacing(0.75, 1.5),
  },
}));

/** A table from comma-separated values. */
export const CsvTable = ({ text }: { text: string }) => {
  const t = useText();
  const classes = useStyles();
  const { head, rows } = useMemo(() => readCsv(text), [text]);
  const shown =
    rows.length > MAX_ROWS
      ? [
          ...rows.slice(0, MAX_ROWS - LAST_ROWS),
          [
            t('workload.artifacts.csvGap', {
              rows: String(rows.length - MAX_ROWS),
            }),
          ],
          ...rows.slice(-LAST_ROWS),
        ]
      : rows;
  const width = Math.max(...[head ?? [], ...shown].map(row => row.length));
  const renderCells = (row: string[]) =>
    Array.from({ length: Math.min(width, MAX_COLUMNS) }, (_, column) => (
      <TableCell key={column} className={classes.cell}>
        {showDirectionControls(row[column] ?? '')}
      </TableCell>
    ));
  return (
    <>
      {(rows.length > MAX_ROWS || width > MAX_COLUMNS) && (
        <Typography variant="body2" role="status">
          {t('workload.artifacts.csvCut', {
            rows: String(MAX_ROWS),
            columns: String(MAX_COLUMNS),
          })}
        </Typography>
      )}
      <TableContainer className={classes.table} tabIndex={0}>
        <Table size="small" stickyHeader>
          {head && (
            <TableHead>
              <TableRow>{renderCells(head)}</TableRow>
            </TableHead>
          )}
          <TableBody>
            {shown.map((row, index) => (
              <TableRow key={index}>{renderCells(row)}</TableRow>
            ))}
          </TableBody>
        </Table>
      </TableContainer>
    </>
  );
};
