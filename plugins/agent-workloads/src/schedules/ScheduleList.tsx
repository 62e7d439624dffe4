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
import { StatusLabel } from '../shared/components/StatusLabel';
import { CronWorkflowList } from './CronWorkflowList';
import { ScheduleTable } from './ScheduleTable';
import { SearchField } from '../shared/components/SearchField';
import { useText } from '../shared/hooks/useText';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useCronWorkflows, useSchedules } from './useSchedules';

const PAGE_SIZE = 25;

/** The schedules, and below them the CronWorkflows. The URL has the search and both pages. */
export const ScheduleList = (props: {
  scope?: Pick<ListSchedulesQuery, 'cluster' | 'namespace' | 'pipeline'>;
  /** Offered if there are no schedules. */
  emptyAction: ReactNode;
}) => {
  const t = useText();
  const [params, setParams] = useSearchParams();
  const q = params.get('q') ?? '';
  const cursor = params.get('cursor') ?? undefined;
  const cronCursor = params.get('cronCursor') ?? undefined;
  const setQuery = (next: {
    q?: string;
    cursor?: string;
    cronCursor?: string;
  }) =>
    setParams(
      Object.entries(next).filter((entry): entry is [string, string] =>
        Boolean(entry[1]),
      ),
    );
  const filter = { ...props.scope, q: q || undefined, limit: PAGE_SIZE };
  const query = useSchedules({ ...filter, cursor });
  const crons = useCronWorkflows({ ...filter, cursor: cronCursor });
  const pagination = useCursorPagination({ q, cursor, cronCursor }, setQuery);
  const cronPagination = useCursorPagination({ cursor: cronCursor }, page =>
    setQuery({ q, cursor, cronCursor: page.cursor }),
  );
  const problemCount = crons.data?.problemCount ?? 0;
  const noneText = q ? 'noMatch' : 'empty';
  // Only a complete list of CronWorkflows proves that there is nothing.
  const noneTitle = crons.data?.incomplete?.length ? 'incomplete' : noneText;
  const none = crons.data?.total === 0 && (
    <EmptyState
      title={t(`schedule.${noneTitle}.title`)}
      text={t(`schedule.${noneText}.text`)}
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
  );
  return (
    <Paper variant="outlined">
      <ControlBar role="search">
        <SearchField
          label={t('schedule.search')}
          value={q}
          onChange={text => setQuery({ q: text })}
        />
        {problemCount > 0 && (
          <StatusLabel tone="failed" plain sentence>
            {t('schedule.cron.problems', { count: problemCount })}
          </StatusLabel>
        )}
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
            none
          )
        }
      </Await>
      <Await query={crons} errorTitle={t('schedule.cron.failed')} skeleton={64}>
        {page => <CronWorkflowList page={page} pagination={cronPagination} />}
      </Await>
    </Paper>
  );
};
