import { useState } from 'react';
import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import Paper from '@material-ui/core/Paper';
import { ListRow, ListSkeleton } from '../list/ListRow';
import { Await } from '../shared/components/Await';
import { DividedList } from '../shared/components/DividedList';
import { EmptyState } from '../shared/components/EmptyState';
import { Pager } from '../shared/components/Pager';
import { RelativeTime } from '../shared/components/Times';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useBatches } from './useBatch';

/** The batches that the user may see. */
export const BatchesPage = () => {
  const t = useText();
  const links = useLinks();
  const [page, setPage] = useState<{ cursor?: string }>({});
  const pagination = useCursorPagination(page, setPage);
  return (
    <Paper variant="outlined">
      <Await
        query={useBatches(page.cursor)}
        errorTitle={t('batch.listFailed')}
        skeleton={<ListSkeleton />}
      >
        {({ items, nextCursor }) =>
          items.length === 0 && !page.cursor ? (
            <EmptyState title={t('batch.empty')} text={t('batch.emptyText')} />
          ) : (
            <>
              <DividedList inset>
                {items.map(batch => (
                  <ListRow
                    key={batch.id}
                    title={batch.objective.split('\n')[0] ?? ''}
                    to={links.batch(batch.id)}
                    end={<RelativeTime at={batch.createdAt} />}
                  >
                    {t('batch.count', { count: batch.targetCount })} ·{' '}
                    <EntityDisplayName
                      entityRef={batch.createdBy}
                      hideIcon
                      disableTooltip
                    />
                  </ListRow>
                ))}
              </DividedList>
              <Pager pagination={pagination} next={nextCursor} />
            </>
          )
        }
      </Await>
    </Paper>
  );
};
