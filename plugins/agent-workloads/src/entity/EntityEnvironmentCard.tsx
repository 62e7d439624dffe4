import { EntityInfoCard, useEntity } from '@backstage/plugin-catalog-react';
import { Link } from '@backstage/core-components';
import Skeleton from '@material-ui/lab/Skeleton';
import { Await } from '../shared/components/Await';
import { ButtonRow } from '../shared/components/ButtonRow';
import { ChangeEnvironmentLink } from '../shared/components/ChangeLink';
import { Readable } from '../shared/components/Readable';
import { useEnvironment } from '../shared/hooks/useEnvironments';
import { useText } from '../shared/hooks/useText';
import { placeOfEntity } from './entityPlace';
import { EnvironmentFacts } from './EnvironmentFacts';
import { useEnvironmentLinks } from './useEnvironmentLinks';
import { EnvironmentTrial } from './EnvironmentTrial';

/** Limits, pipelines, state and version of an environment, with links to the templates that change it. */
export const EntityEnvironmentCard = () => {
  const t = useText();
  const { cluster = '', namespace = '' } =
    placeOfEntity(useEntity().entity) ?? {};
  const place = { cluster, namespace };
  const query = useEnvironment(place);
  const { addLink, removeLink } = useEnvironmentLinks(place);
  return (
    <EntityInfoCard
      title={t('entity.environment')}
      footerActions={
        query.data && (
          <ButtonRow gap={16}>
            {addLink && <Link to={addLink}>{t('entity.addPipeline')}</Link>}
            <ChangeEnvironmentLink {...place} />
            {removeLink && <Link to={removeLink}>{t('entity.remove')}</Link>}
          </ButtonRow>
        )
      }
    >
      <Readable>
        <Await
          query={query}
          failed={t('entity.unread')}
          skeleton={<Skeleton height={120} />}
        >
          {environment => (
            <EnvironmentFacts environment={environment} withPipelines />
          )}
        </Await>
        {/* No pods run in an environment without a bucket. */}
        {query.data?.bucket && (
          <EnvironmentTrial environment={place} withButton />
        )}
      </Readable>
    </EntityInfoCard>
  );
};
