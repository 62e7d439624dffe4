import { type ReactNode, useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Table from '@material-ui/core/Table';
import TableBody from '@material-ui/core/TableBody';
import TableCell from '@material-ui/core/TableCell';
import TableContainer from '@material-ui/core/TableContainer';
import TableHead from '@material-ui/core/TableHead';
import TableRow from '@material-ui/core/TableRow';
import type { InsightFigures } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { FIGURES, useFigures } from './useFigures';
import { WaitLink } from './WaitLink';

const useStyles = makeStyles({
  // On phones it scrolls. Backstage would break its words after any letter.
  table: {
    '& td, & th': { wordBreak: 'normal', lineHeight: 1.45, padding: 8 },
    '& td': { whiteSpace: 'nowrap' },
    '& tbody th': { overflowWrap: 'anywhere', minWidth: 160, width: '22%' },
  },
});

/** The figures of the busiest pipelines or teams. */
export function FigureTable<Row extends InsightFigures>(props: {
  kind: 'pipeline' | 'team';
  rows: readonly Row[];
  total: number;
  renderName(row: Row): ReactNode;
}) {
  const t = useText();
  const { format } = useFigures();
  const [limit, setLimit] = useState(10);
  const rows = props.rows.slice(0, limit);
  const title = t(`insights.by.${props.kind}`);
  const counts = { shown: String(rows.length), total: String(props.total) };
  return (
    <Section
      title={title}
      aside={rows.length < props.total && t('insights.shown', counts)}
    >
      <TableContainer tabIndex={0}>
        <Table size="small" className={useStyles().table} aria-label={title}>
          <TableHead>
            <TableRow>
              <TableCell>{t(`insights.column.${props.kind}`)}</TableCell>
              {FIGURES.map(name => (
                <TableCell key={name} align="right">
                  {t(`insights.figure.${name}`)}
                </TableCell>
              ))}
              <TableCell align="right">{t('insights.longestWait')}</TableCell>
            </TableRow>
          </TableHead>
          <TableBody>
            {rows.map((row, index) => (
              <TableRow key={index}>
                <TableCell component="th" role="rowheader">
                  {props.renderName(row)}
                </TableCell>
                {FIGURES.map(name => (
                  <TableCell key={name} align="right">
                    {format(row, name)}
                  </TableCell>
                ))}
                <TableCell align="right">
                  {row.longestWait ? <WaitLink wait={row.longestWait} /> : '–'}
                </TableCell>
              </TableRow>
            ))}
          </TableBody>
        </Table>
      </TableContainer>
      {rows.length < props.rows.length && (
        <Button onClick={() => setLimit(Infinity)}>{t('insights.more')}</Button>
      )}
    </Section>
  );
}
