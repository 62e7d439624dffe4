import type { PipelineRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import { useRouteRef } from '@backstage/core-plugin-api';
import {
  EntityInfoCard,
  entityRouteParams,
  entityRouteRef,
  useEntity,
} from '@backstage/plugin-catalog-react';
import Skeleton from '@material-ui/lab/Skeleton';
import { Await } from '../shared/components/Await';
import { ButtonLink } from '../shared/components/ButtonLink';
import { ButtonRow } from '../shared/components/ButtonRow';
import { ChangeLink } from '../shared/components/ChangeLink';
import { RunList } from '../list/RunList';
import { useText } from '../shared/hooks/useText';
import { Readable } from '../shared/components/Readable';
import { useLinks } from '../shared/hooks/useLinks';
import { isComponent, launchQuery, placeOfEntity } from './entityPlace';
import { EntityPullRequests } from './EntityPullRequests';
import { LaunchHint } from './LaunchHint';
import { useOffersLaunch } from './useOffersLaunch';
import { useChangeLink } from './useChangeLink';
import { type EntityRuns, useEntityRuns } from './useEntityRuns';
import { usePipeline } from '../shared/hooks/usePipelines';

/** A card has room for this many runs. */
const SHOWN = 5;

/** The latest agent workloads of the page's entity. Waiting ones come first. */
export const EntityRunsCard = () => {
  const t = useText();
  const { entity } = useEntity();
  const query = useEntityRuns(entity, SHOWN);
  return (
    <EntityInfoCard title={t('entity.title')} footerActions={<CardLinks />}>
      <Readable>
        {isComponent(entity) && (
          <EntityPullRequests entity={entity} limit={3} />
        )}
        <Await
          query={query}
          failed={t('list.failed')}
          skeleton={[0, 1, 2].map(row => (
            <Skeleton key={row} height={44} />
          ))}
        >
          {value => <Runs value={value} />}
        </Await>
      </Readable>
    </EntityInfoCard>
  );
};

function Runs({ value }: { value: EntityRuns }) {
  const t = useText();
  return value.runs.length > 0 ? (
    <RunList runs={value.runs} />
  ) : (
    <>{t('entity.empty')}</>
  );
}

function PipelineLinks(ref: PipelineRef) {
  const t = useText();
  const links = useLinks();
  const mayChange = usePipeline(ref).data?.mayChange;
  return (
    <>
      {mayChange && <ChangeLink {...ref} pipeline={ref.name} />}
      <Link to={links.pipeline(ref, 'runs')}>{t('entity.openPipeline')}</Link>
    </>
  );
}

function CardLinks() {
  const t = useText();
  const links = useLinks();
  const { entity } = useEntity();
  const page = useRouteRef(entityRouteRef)(entityRouteParams(entity));
  const place = placeOfEntity(entity);
  const mayLaunch = useOffersLaunch(place);
  const change = useChangeLink(entity);
  return (
    <ButtonRow gap={16}>
      {change && (
        <ButtonLink to={change} variant="outlined" color="primary" size="small">
          {t('entity.change')}
        </ButtonLink>
      )}
      {mayLaunch && (
        <Link to={links.launch(launchQuery(place))}>{t('list.launch')}</Link>
      )}

      {place?.pipeline && <PipelineLinks {...place} name={place.pipeline} />}
      <Link to={`${page}/agent-workloads`}>{t('entity.all')}</Link>
      <LaunchHint place={place} />
    </ButtonRow>
  );
}
