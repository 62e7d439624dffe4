import { makeStyles } from '@material-ui/core/styles';
import Table from '@material-ui/core/Table';
import TableBody from '@material-ui/core/TableBody';
import TableCell from '@material-ui/core/TableCell';
import TableContainer from '@material-ui/core/TableContainer';
import TableHead from '@material-ui/core/TableHead';
import TableRow from '@material-ui/core/TableRow';
import type { GateStatistics } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useGateReport } from './useGates';
import { useTimeWords } from '../shared/hooks/useTimeWords';
import { Await } from '../shared/components/Await';
import { RefText } from '../shared/components/RefText';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';

const DAYS = 30;
const MOST = 10;
const PARTS = ['pipelines', 'approvers', 'rules'] as const;

const useStyles = makeStyles({
  // On phones it scrolls. Backstage would break its words after any letter.
  table: {
    minWidth: 720,
    '& td, & th': { wordBreak: 'normal', lineHeight: 1.45 },
  },
});

/** How gates ended in the last month, and how long people needed. */
export const GateReportSection = () => {
  const t = useText();
  const classes = useStyles();
  const query = useGateReport(DAYS);
  return (
    <Section title={t('approvals.report.title')}>
      <Await query={query} failed={t('approvals.failed')} skeleton={null}>
        {report => (
          <TableContainer tabIndex={0}>
            <Table
              size="small"
              className={classes.table}
              aria-label={t('approvals.report.title')}
            >
              <TableHead>
                <TableRow>
                  {(
                    [
                      'name',
                      'gates',
                      'byPolicy',
                      'approved',
                      'expired',
                      'median',
                      'p95',
                    ] as const
                  ).map(column => (
                    <TableCell key={column}>
                      {t(`approvals.report.${column}`)}
                    </TableCell>
                  ))}
                </TableRow>
              </TableHead>
              <TableBody>
                <Line row={report.all} name={t('approvals.report.all')} />
                {PARTS.flatMap(part => [
                  <TableRow key={part}>
                    <TableCell colSpan={7} component="th">
                      <strong>{t(`approvals.report.${part}`)}</strong>
                    </TableCell>
                  </TableRow>,
                  ...report[part]
                    .slice(0, MOST)
                    .map(row => (
                      <Line
                        key={`${part}/${row.name}`}
                        row={row}
                        name={row.name}
                      />
                    )),
                ])}
              </TableBody>
            </Table>
          </TableContainer>
        )}
      </Await>
    </Section>
  );
};

function Line({ row, name }: { row: GateStatistics; name: string }) {
  const say = useTimeWords();
  const decided = row.approved + row.rejected;
  const time = (seconds: number | undefined) =>
    seconds === undefined ? '–' : say.duration(seconds * 1000);
  return (
    <TableRow>
      <TableCell style={{ overflowWrap: 'anywhere', minWidth: 160 }}>
        <RefText text={name || '–'} />
      </TableCell>
      <TableCell>{row.gates}</TableCell>
      <TableCell>{row.byPolicy}</TableCell>
      <TableCell>
        {decided === 0 ? '–' : `${Math.round((100 * row.approved) / decided)}%`}
      </TableCell>
      <TableCell>{row.expired}</TableCell>
      <TableCell>{time(row.medianSeconds)}</TableCell>
      <TableCell>{time(row.p95Seconds)}</TableCell>
    </TableRow>
  );
}
