import { type ReactNode, useState } from 'react';
import Button from '@material-ui/core/Button';
import type { InsightFigures } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { type Column, DataTable } from '../shared/components/DataTable';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { FIGURES, useFigures } from './useFigures';
import { WaitLink } from './WaitLink';

/** The API's `changed` includes two outcomes that have columns of their own. */
function separateChanges<Row extends InsightFigures>(row: Row): Row {
  const { changed, sentBack = 0, nothingApproved = 0 } = row;
  return { ...row, changed: changed - sentBack - nothingApproved };
}

/** The figures of the busiest pipelines or teams, without columns that would have only zeros. */
export function FigureTable<Row extends InsightFigures>(props: {
  kind: 'pipeline' | 'team';
  rows: readonly Row[];
  total: number;
  renderName(row: Row): ReactNode;
}) {
  const t = useText();
  const { format } = useFigures();
  const [limit, setLimit] = useState(10);
  const rows = props.rows.slice(0, limit).map(separateChanges);
  const title = t(`insights.by.${props.kind}`);
  const counts = { shown: String(rows.length), total: String(props.total) };
  const figures = FIGURES.filter(
    name =>
      name === 'runs' ||
      rows.some(
        row => row[name] || (name === 'costUsd' && row.isCostLowerBound),
      ),
  );
  // The name and the wait are about twice as wide as a figure.
  const wide = `${200 / (figures.length + 4)}%`;
  const columns: Array<Column<Row>> = [
    {
      title: t(`insights.column.${props.kind}`),
      width: wide,
      render: props.renderName,
    },
    ...figures.map((name): Column<Row> => ({
      title: t(`insights.figure.${name}`),
      align: 'right',
      render: row => format(row, name),
    })),
    {
      title: t('insights.longestWait'),
      align: 'right',
      width: wide,
      render: row =>
        row.longestWait ? <WaitLink wait={row.longestWait} /> : '–',
    },
  ];
  return (
    <Section
      flush
      title={title}
      aside={rows.length < props.total && t('insights.shown', counts)}
    >
      <DataTable
        scrolls
        label={title}
        columns={columns}
        rows={rows}
        getKey={(_, index) => index}
      />
      {rows.length < props.rows.length && (
        <Button onClick={() => setLimit(Infinity)}>{t('insights.more')}</Button>
      )}
    </Section>
  );
}
