import type { PipelineRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import Paper from '@material-ui/core/Paper';
import { useState } from 'react';
import { selectLatestRuns } from '../list/selectLatestRuns';
import { ListSkeleton } from '../list/ListRow';
import { WorkloadTable } from '../list/WorkloadTable';
import { usePagedRuns } from '../schedules/useSchedules';
import { usePipelineActivity } from './usePipelineActivity';
import { Await } from '../shared/components/Await';
import { ControlBar } from '../shared/components/ControlBar';
import { EmptyState } from '../shared/components/EmptyState';
import { GapNotice } from '../shared/components/GapNotice';
import { Pager } from '../shared/components/Pager';
import { filterGaps } from '../shared/format/gaps';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';

/** The runs of a pipeline, which may have been removed. Waiting ones come first. */
export function PipelineRuns({ pipeline }: { pipeline: PipelineRef }) {
  const { cluster, namespace, name } = pipeline;
  const scope = { cluster, namespace, pipeline: name };
  const t = useText();
  const links = useLinks();
  const [page, setPage] = useState<{ cursor?: string }>({});
  const pagination = useCursorPagination(page, setPage);
  const query = usePagedRuns(scope, page.cursor);
  // The workload list doesn't report unreadable namespaces, but the activity
  // does.
  const gaps = filterGaps(
    usePipelineActivity([pipeline]).data?.incomplete ?? [],
    pipeline,
  );
  return (
    <>
      <GapNotice title={t('fields.gaps')} gaps={gaps} />
      <Paper variant="outlined">
        <Await
          query={query}
          errorTitle={t('list.failed')}
          skeleton={<ListSkeleton />}
        >
          {({ items, total, unlisted, nextCursor }) =>
            total > 0 ? (
              <>
                {unlisted > 0 && (
                  <ControlBar>
                    <Link
                      to={`${links.workloads()}?${new URLSearchParams(scope)}`}
                    >
                      {t('pipelines.runs.unlisted', { count: unlisted })}
                    </Link>
                  </ControlBar>
                )}
                <WorkloadTable
                  hidesPipeline
                  workloads={selectLatestRuns(items, items.length)}
                />
                <Pager
                  total={t('schedule.one.total', { count: total })}
                  pagination={pagination}
                  next={nextCursor}
                />
              </>
            ) : (
              gaps.length === 0 && (
                <EmptyState
                  title={t('pipelines.runs.empty')}
                  text={t('pipelines.runs.emptyText')}
                />
              )
            )
          }
        </Await>
      </Paper>
    </>
  );
}
