import { useState } from 'react';
import type { ScheduleView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RunList } from '../list/RunList';
import { Await } from '../shared/components/Await';
import { Pager } from '../shared/components/Pager';
import { Section } from '../shared/components/Section';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useText } from '../shared/hooks/useText';
import { usePagedRuns } from './useSchedules';

/** The runs of a schedule, page by page. */
export const ScheduleRuns = ({ schedule }: { schedule: ScheduleView }) => {
  const t = useText();
  const [page, setPage] = useState<{ cursor?: string }>({});
  const pagination = useCursorPagination(page, setPage);
  const { cluster, namespace, name, createdAt } = schedule;
  // Runs from before belong to another schedule of the same name.
  const scope = { cluster, namespace, schedule: name, createdSince: createdAt };
  return (
    <Section title={t('schedule.one.runs')}>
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
            t('schedule.one.runsNone')
          )
        }
      </Await>
    </Section>
  );
};
