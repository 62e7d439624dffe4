import type { ListWorkloadsQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import Paper from '@material-ui/core/Paper';
import { type ReactNode, useState } from 'react';
import { ListSkeleton } from '../list/ListRow';
import { WorkloadTable } from '../list/WorkloadTable';
import { Await } from '../shared/components/Await';
import { ControlBar } from '../shared/components/ControlBar';
import { Muted } from '../shared/components/Muted';
import { Pager } from '../shared/components/Pager';
import { Toggle } from '../shared/components/Toggle';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useLinks } from '../shared/hooks/useLinks';
import { useSearchParam } from '../shared/hooks/useSearchParam';
import { useText } from '../shared/hooks/useText';
import { usePagedRuns } from './useSchedules';

/** The runs of a job or a pipeline, with their durations. Notifications link to the failed ones with `?runs=failed`. */
export function JobRuns(props: {
  scope: ListWorkloadsQuery;
  /** Explains why there are no runs at all, instead of one line. */
  empty?: ReactNode;
  /** Beside the filter. */
  children?: ReactNode;
}) {
  const { scope, empty } = props;
  const t = useText();
  const links = useLinks();
  const [param, setParam] = useSearchParam('runs');
  const onlyFailed = param === 'failed';
  // A cursor belongs to its query.
  const key = JSON.stringify([scope, onlyFailed]);
  const [page, setPage] = useState<{ key: string; cursor?: string }>();
  const cursor = page?.key === key ? page.cursor : undefined;
  const pagination = useCursorPagination({ key, cursor }, setPage);
  const query = usePagedRuns(scope, cursor, onlyFailed);
  const { cluster, namespace, pipeline, cronWorkflow } = scope;
  const list = links.workloads({ cluster, namespace, pipeline, cronWorkflow });
  const unlisted = query.data?.unlisted ?? 0;
  const none = (
    <Muted as="p" style={{ margin: 16 }}>
      {t(onlyFailed ? 'schedule.runs.noneFailed' : 'schedule.one.runsNone')}
    </Muted>
  );
  return (
    <Paper
      variant="outlined"
      component="section"
      aria-label={t('schedule.one.runs')}
      style={{ marginBottom: 16 }}
    >
      <ControlBar>
        <div style={{ flexGrow: 1 }}>
          <Toggle
            label={t('schedule.runs.show')}
            off={t('schedule.runs.all')}
            on={t('schedule.runs.failed')}
            value={onlyFailed}
            onChange={value => setParam(value ? 'failed' : undefined)}
          />
        </div>
        {unlisted > 0 && (
          <Link to={list}>
            {t('pipelines.runs.unlisted', { count: unlisted })}
          </Link>
        )}
        {props.children}
      </ControlBar>
      <Await
        query={query}
        errorTitle={t('schedule.one.runsFailed')}
        skeleton={<ListSkeleton />}
      >
        {({ items, total, nextCursor }) =>
          total > 0 ? (
            <>
              <WorkloadTable
                workloads={items}
                hidesPipeline
                hidesLauncher={cronWorkflow !== undefined}
                comparesDurations
              />
              <Pager
                total={t('schedule.one.total', { count: total })}
                pagination={pagination}
                next={nextCursor}
              />
            </>
          ) : (
            (!onlyFailed && empty) || none
          )
        }
      </Await>
    </Paper>
  );
}
