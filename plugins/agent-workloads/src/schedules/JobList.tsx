import type {
  Gap,
  ListJobsQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ReactNode } from 'react';
import Button from '@material-ui/core/Button';
import Paper from '@material-ui/core/Paper';
import { useSearchParams } from 'react-router-dom';
import { Await } from '../shared/components/Await';
import { ControlBar } from '../shared/components/ControlBar';
import { GapNotice } from '../shared/components/GapNotice';
import { EmptyState } from '../shared/components/EmptyState';
import { Muted } from '../shared/components/Muted';
import { Pager } from '../shared/components/Pager';
import { StatusLabel } from '../shared/components/StatusLabel';
import { JobTable } from './JobTable';
import { SearchField } from '../shared/components/SearchField';
import { formatGapPlaces } from '../shared/format/formatGapPlaces';
import { useText } from '../shared/hooks/useText';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useJobs } from './useSchedules';

const PAGE_SIZE = 25;

/** The jobs, those with a problem first. The URL has the search and the page. */
export const JobList = (props: {
  /** A pipeline's page lists only its schedules and CronWorkflows, because it is its template's page. */
  scope?: Pick<ListJobsQuery, 'cluster' | 'namespace' | 'pipeline'>;
  /** Offered if there are no jobs. */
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
  const query = useJobs({
    ...(props.scope ?? { includeTemplates: true }),
    q: q || undefined,
    cursor,
    limit: PAGE_SIZE,
  });
  const pagination = useCursorPagination({ q, cursor }, setQuery);
  const { problemCount = 0, incomplete = [] } = query.data ?? {};
  const emptyText = props.scope ? 'noSchedules' : 'empty';
  const noneText = q ? 'noMatch' : emptyText;
  // Only a complete list proves that there is nothing.
  const noneTitle = incomplete.length > 0 ? 'incomplete' : noneText;
  const none = (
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
            {t('schedule.problems', { count: problemCount })}
          </StatusLabel>
        )}
      </ControlBar>
      <Gaps gaps={incomplete} />
      <Await query={query} errorTitle={t('schedule.failed')} skeleton={384}>
        {({ items, total, nextCursor }) =>
          items.length > 0 || cursor ? (
            <>
              <JobTable jobs={items} />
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
    </Paper>
  );
};

/** A namespace whose CronWorkflows can't be read still shows its runs. So only a whole cluster gets a warning. */
function Gaps({ gaps }: { gaps: readonly Gap[] }) {
  const t = useText();
  const namespaces = gaps.filter(gap => gap.namespace);
  const clusters = gaps.filter(gap => !gap.namespace);
  const places = formatGapPlaces(t, namespaces);
  return (
    <>
      <GapNotice title={t('fields.gaps')} gaps={clusters} />
      {namespaces[0] && (
        <Muted as="p" style={{ margin: '12px 16px' }}>
          {t('schedule.unreadable', { places })} {namespaces[0].message}
        </Muted>
      )}
    </>
  );
}
