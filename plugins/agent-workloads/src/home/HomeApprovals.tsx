import { Link } from '@backstage/core-components';
import Skeleton from '@material-ui/lab/Skeleton';
import { Await } from '../shared/components/Await';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { RunList } from '../list/RunList';
import { useText } from '../shared/hooks/useText';
import { useLinks } from '../shared/hooks/useLinks';
import { NO_FILTERS } from '../list/listFilters';
import { useWorkloads } from '../list/useWorkloads';

/** A widget has room for this many gates. */
const SHOWN = 5;

/** The gates that wait for the user, those with the least time left first. */
export const Content = () => {
  const t = useText();
  const links = useLinks();
  const query = useWorkloads(NO_FILTERS, {
    waitingForMe: true,
    sort: 'deadline',
    limit: SHOWN,
  });
  return (
    <AccessibleTheme>
      <Await
        query={query}
        errorTitle={t('approvals.failed')}
        skeleton={<Skeleton height={44} />}
      >
        {({ items, total }) =>
          total === 0 ? (
            t('approvals.noneForMe')
          ) : (
            <>
              <RunList runs={items} />
              <div style={{ marginTop: 8 }}>
                <Link to={links.approvals()}>
                  {t('approvals.waiting', { count: total })}
                </Link>
              </div>
            </>
          )
        }
      </Await>
    </AccessibleTheme>
  );
};
