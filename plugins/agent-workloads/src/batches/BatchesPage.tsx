import { useState } from 'react';
import Paper from '@material-ui/core/Paper';
import { ListRow, ListSkeleton, useListStyles } from '../list/ListRow';
import { ListTitle } from '../list/ListTitle';
import { useWaitingCount } from '../list/useWorkloads';
import { Await } from '../shared/components/Await';
import { Nothing } from '../shared/components/Nothing';
import { PageContent } from '../shared/components/PageContent';
import { Pager } from '../shared/components/Pager';
import { Moment } from '../shared/components/Times';
import { useBatches } from '../shared/hooks/useBatches';
import { useCursorTrail } from '../shared/hooks/useCursorTrail';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';

/** The batches that the user launched. */
export const BatchesPage = () => {
  const t = useText();
  const classes = useListStyles();
  const links = useLinks();
  const [page, setPage] = useState<{ cursor?: string }>({});
  const trail = useCursorTrail(page, setPage);
  return (
    <PageContent>
      <ListTitle page="batches" waiting={useWaitingCount()} />
      <Paper variant="outlined">
        <Await
          query={useBatches(page.cursor)}
          failed={t('batch.listFailed')}
          skeleton={<ListSkeleton />}
        >
          {({ items, nextCursor }) =>
            items.length === 0 && !page.cursor ? (
              <Nothing title={t('batch.empty')} text={t('batch.emptyText')} />
            ) : (
              <div className={classes.inset}>
                <ul className={classes.list}>
                  {items.map(batch => (
                    <ListRow
                      key={batch.id}
                      title={batch.objective.split('\n')[0] ?? ''}
                      to={links.batch(batch.id)}
                      end={<Moment at={batch.createdAt} />}
                    >
                      {t('batch.count', { count: batch.targetCount })}
                    </ListRow>
                  ))}
                </ul>
                <Pager trail={trail} next={nextCursor} />
              </div>
            )
          }
        </Await>
      </Paper>
    </PageContent>
  );
};
