import { useEntity } from '@backstage/plugin-catalog-react';
import { ListSkeleton } from '../list/ListRow';
import { Await } from '../shared/components/Await';
import { ButtonLink } from '../shared/components/ButtonLink';
import { ButtonRow } from '../shared/components/ButtonRow';
import { LaunchLink } from '../shared/components/LaunchLink';
import { EmptyState } from '../shared/components/EmptyState';
import { Muted } from '../shared/components/Muted';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { WorkloadTable } from '../list/WorkloadTable';
import { Readable } from '../shared/components/Readable';
import { useLinks } from '../shared/hooks/useLinks';
import { isComponent, launchQuery, placeOfEntity } from './entityPlace';
import { EntityPullRequests } from './EntityPullRequests';
import { LaunchHint } from './LaunchHint';
import { useOffersLaunch } from './useOffersLaunch';
import { useChangeLink } from './useChangeLink';
import { useEntityRuns } from './useEntityRuns';

/** The list of all workloads has the rest. */
const SHOWN = 50;

/** The agent workloads of the page's entity. */
export const EntityRunsContent = () => {
  const t = useText();
  const { entity } = useEntity();
  const links = useLinks();
  const query = useEntityRuns(entity, SHOWN);
  const place = placeOfEntity(entity);
  const change = useChangeLink(entity);
  const offersLaunch = useOffersLaunch(place);
  const launch = (
    <ButtonRow>
      {change && (
        <ButtonLink to={change} variant="outlined" color="primary">
          {t('entity.change')}
        </ButtonLink>
      )}
      {offersLaunch || !place ? (
        <LaunchLink to={links.launch(launchQuery(place))} place={place} />
      ) : (
        <LaunchHint place={place} />
      )}
    </ButtonRow>
  );
  return (
    <Readable>
      {isComponent(entity) && <EntityPullRequests entity={entity} limit={10} />}
      <Section flush title={t('entity.title')} aside={launch}>
        <Await
          query={query}
          failed={t('list.failed')}
          skeleton={<ListSkeleton />}
        >
          {({ runs, total }) =>
            runs.length === 0 ? (
              <EmptyState
                title={t('list.empty.title')}
                text={t('entity.empty')}
              />
            ) : (
              <>
                <WorkloadTable workloads={runs} />
                {total > runs.length && runs.length === SHOWN && (
                  <Muted as="div" style={{ padding: 16 }}>
                    {t('entity.newest', { max: String(SHOWN) })}
                  </Muted>
                )}
              </>
            )
          }
        </Await>
      </Section>
    </Readable>
  );
};
