import type {
  CronWorkflowPage,
  Gap,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Typography from '@material-ui/core/Typography';
import { Muted } from '../shared/components/Muted';
import { Pager } from '../shared/components/Pager';
import { formatGapPlaces } from '../shared/format/formatGapPlaces';
import type { CursorPagination } from '../shared/hooks/useCursorPagination';
import { useText } from '../shared/hooks/useText';
import { CronWorkflowTable } from './CronWorkflowTable';

const HEADING = { fontSize: '1rem', margin: 0, padding: '16px 16px 4px' };

/** One page of CronWorkflows, and where some can't be read. Renders nothing if there are none. */
export const CronWorkflowList = ({
  page: { items, total, nextCursor, incomplete = [] },
  pagination,
}: {
  page: CronWorkflowPage;
  pagination: CursorPagination;
}) => {
  const t = useText();
  if (total === 0) return <UnreadableNote gaps={incomplete} />;
  return (
    <>
      <Typography variant="h6" component="h2" style={HEADING}>
        {t('schedule.cron.title')}
      </Typography>
      <UnreadableNote gaps={incomplete} />
      <CronWorkflowTable crons={items} />
      <Pager
        total={t('schedule.cron.total', { count: total })}
        pagination={pagination}
        next={nextCursor}
      />
    </>
  );
};

/** An older role affects all namespaces alike and breaks nothing else, so this is one line and no warning. */
function UnreadableNote({ gaps }: { gaps: readonly Gap[] }) {
  const t = useText();
  if (gaps.length === 0) return null;
  const places = formatGapPlaces(t, gaps);
  return (
    <Muted as="p" style={{ margin: '8px 16px 12px' }}>
      {t('schedule.cron.unreadable', { places })} {gaps[0]?.message}
    </Muted>
  );
}
