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
import { useCursorTrail } from '../shared/hooks/useCursorTrail';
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
  const show = (next: { q?: string; cursor?: string }) =>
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
  const trail = useCursorTrail({ q, cursor }, show);
  return (
    <Paper variant="outlined">
      <ControlBar role="search">
        <SearchField
          label={t('schedule.search')}
          value={q}
          onChange={text => show({ q: text })}
        />
      </ControlBar>
      <Await query={query} failed={t('schedule.failed')} skeleton={384}>
        {({ items, total, nextCursor, incomplete = [] }) =>
          items.length > 0 || cursor || incomplete.length > 0 ? (
            <>
              <GapNotice title={t('fields.gaps')} gaps={incomplete} />
              <ScheduleTable schedules={items} />
              <Pager
                total={t('schedule.total', { count: total })}
                trail={trail}
                next={nextCursor}
              />
            </>
          ) : (
            <EmptyState
              title={t(`schedule.${q ? 'noMatch' : 'empty'}.title`)}
              text={t(`schedule.${q ? 'noMatch' : 'empty'}.text`)}
              action={
                q ? (
                  <Button variant="outlined" onClick={() => show({})}>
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
