import Paper from '@material-ui/core/Paper';
import Tab from '@material-ui/core/Tab';
import Tabs from '@material-ui/core/Tabs';
import { DecidedGates } from './DecidedGates';
import { useIsNarrow } from '../shared/hooks/useIsNarrow';
import { useText } from '../shared/hooks/useText';
import { ClusterNotice } from '../list/ClusterNotice';
import { useListFilters } from '../list/useListFilters';
import { updateFilters, type View, VIEWS } from '../list/listFilters';
import { WaitingGates } from './WaitingGates';

/** The gates that wait for the user or for others, and those that ended. */
export const ApprovalsPage = () => {
  const t = useText();
  const [filters, setFilters] = useListFilters();
  const isNarrow = useIsNarrow();
  const { view = 'mine' } = filters;

  return (
    <>
      <ClusterNotice />
      <Paper variant="outlined">
        <Tabs
          value={view}
          onChange={(_, chosen: View) =>
            setFilters(
              updateFilters(filters, {
                view: chosen,
                by: undefined,
                outcome: undefined,
              }),
            )
          }
          indicatorColor="primary"
          variant={isNarrow ? 'fullWidth' : 'standard'}
          aria-label={t('approvals.title')}
        >
          {VIEWS.map(each => (
            <Tab key={each} value={each} label={t(`approvals.view.${each}`)} />
          ))}
        </Tabs>
        {view === 'decided' ? (
          <DecidedGates filters={filters} onChange={setFilters} />
        ) : (
          <WaitingGates
            key={view}
            forMe={view === 'mine'}
            filters={filters}
            onChange={setFilters}
          />
        )}
      </Paper>
    </>
  );
};
