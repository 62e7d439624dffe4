import Paper from '@material-ui/core/Paper';
import Tab from '@material-ui/core/Tab';
import Tabs from '@material-ui/core/Tabs';
import { DecidedGates } from './DecidedGates';
import { ListTitle } from '../list/ListTitle';
import { PageContent } from '../shared/components/PageContent';
import { useText } from '../shared/hooks/useText';
import { WaitingCount } from '../list/WaitingCount';
import { useLastValue } from '../shared/hooks/useKept';
import { useListFilters } from '../list/useListFilters';
import { useWorkloads } from '../list/useWorkloads';
import { changed, NO_FILTERS, type View, VIEWS } from '../list/listFilters';
import { WaitingGates } from './WaitingGates';

/** The gates that wait for the user or for others, and those that ended. */
export const ApprovalsPage = () => {
  const t = useText();
  const [filters, setFilters] = useListFilters();
  const { view = 'mine' } = filters;
  // The list of decided gates has its own pages. There, only the count is of interest.
  const query = useWorkloads(view === 'decided' ? NO_FILTERS : filters, {
    waitingForMe: view !== 'others',
    sort: 'deadline',
  });
  const counts = useLastValue(query.data?.counts);
  return (
    <PageContent>
      <ListTitle page="approvals" />
      <Paper variant="outlined">
        <Tabs
          value={view}
          onChange={(_, chosen: View) =>
            setFilters(changed(filters, { view: chosen }))
          }
          indicatorColor="primary"
          variant="scrollable"
          aria-label={t('approvals.title')}
        >
          {VIEWS.map(each => (
            <Tab
              key={each}
              value={each}
              label={
                <span>
                  {t(`approvals.view.${each}`)}{' '}
                  {each === 'mine' && (
                    <WaitingCount count={counts?.waitingForMe} />
                  )}
                </span>
              }
            />
          ))}
        </Tabs>
        {view === 'decided' ? (
          <DecidedGates filters={filters} onChange={setFilters} />
        ) : (
          <WaitingGates
            key={view}
            forMe={view === 'mine'}
            query={query}
            filters={filters}
            onChange={setFilters}
          />
        )}
      </Paper>
    </PageContent>
  );
};
