import type { ListSchedulesQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ReactNode } from 'react';
import Button from '@material-ui/core/Button';
import Paper from '@material-ui/core/Paper';
import { useSearchParams } from 'react-router-dom';
import { Await } from '../shared/components/Await';
import { ControlBar } from '../shared/components/ControlBar';
import { GapNotice } from '../shared/components/GapNotice';
import { EmptyState } from '../shared/components/EmptyState';
import { Pager } from '../shared/components/Pager';
import { ScheduleTable } from './ScheduleTable';
import { SearchField } from '../shared/components/SearchField';
import { useText } from '../shared/hooks/useText';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useSchedules } from './useSchedules';

const PAGE_SIZE = 25;

/** The list of schedules. The URL has the search and the page. */
export const ScheduleList = (props: {
  scope?: Pick<ListSchedulesQuery, 'cluster' | 'namespace' | 'pipeline'>;
  /** Offered if there are no schedules. */
  emptyAction: ReactNode;
}) => {
  const t = useText();
  const [params, setParams] = useSearchParams();
  const q = params.get('q') ?? '';
  const cursor = params.get('cursor') ?? undefined;
  const setQuery = (next: { q?: string; cursor?: string }) =>
    setParams(
      Object.entries(next).filter((entry): entry is [string, string] =>
        Boolean(entry[1]),
      ),
    );
  const query = useSchedules({
    ...props.scope,
    q: q || undefined,
    cursor,
    limit: PAGE_SIZE,
  });
  const pagination = useCursorPagination({ q, cursor }, setQuery);
  return (
    <Paper variant="outlined">
      <ControlBar role="search">
        <SearchField
          label={t('schedule.search')}
          value={q}
          onChange={text => setQuery({ q: text })}
        />
      </ControlBar>
      <Await query={query} errorTitle={t('schedule.failed')} skeleton={384}>
        {({ items, total, nextCursor, incomplete = [] }) =>
          items.length > 0 || cursor || incomplete.length > 0 ? (
            <>
              <GapNotice title={t('fields.gaps')} gaps={incomplete} />
              <ScheduleTable schedules={items} />
              <Pager
                total={t('schedule.total', { count: total })}
                pagination={pagination}
                next={nextCursor}
              />
            </>
          ) : (
            <EmptyState
              title={t(`schedule.${q ? 'noMatch' : 'empty'}.title`)}
              text={t(`schedule.${q ? 'noMatch' : 'empty'}.text`)}
              action={
                q ? (
                  <Button variant="outlined" onClick={() => setQuery({})}>
                    {t('list.filter.clearText')}
                  </Button>
                ) : (
                  props.emptyAction
                )
              }
            />
          )
        }
      </Await>
    </Paper>
  );
};
