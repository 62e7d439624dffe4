import { type ReactNode, useState } from 'react';
import type { ListWorkloadsQuery } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RunList } from '../list/RunList';
import { Await } from '../shared/components/Await';
import { Pager } from '../shared/components/Pager';
import { Section } from '../shared/components/Section';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useText } from '../shared/hooks/useText';
import { usePagedRuns } from './useSchedules';

/** The runs of a schedule or a CronWorkflow, page by page. */
export const ScheduleRuns = ({
  scope,
  emptyText,
  aside,
}: {
  scope: ListWorkloadsQuery;
  emptyText: string;
  aside?: ReactNode;
}) => {
  const t = useText();
  const [page, setPage] = useState<{ cursor?: string }>({});
  const pagination = useCursorPagination(page, setPage);
  return (
    <Section title={t('schedule.one.runs')} aside={aside}>
      <Await
        query={usePagedRuns(scope, page.cursor)}
        errorTitle={t('schedule.one.runsFailed')}
        skeleton={160}
      >
        {({ items, total, nextCursor }) =>
          total > 0 ? (
            <>
              <RunList runs={items} />
              <Pager
                total={t('schedule.one.total', { count: total })}
                pagination={pagination}
                next={nextCursor}
              />
            </>
          ) : (
            emptyText
          )
        }
      </Await>
    </Section>
  );
};
