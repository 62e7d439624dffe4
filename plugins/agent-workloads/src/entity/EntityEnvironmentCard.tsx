import { EntityInfoCard, useEntity } from '@backstage/plugin-catalog-react';
import { Link } from '@backstage/core-components';
import Skeleton from '@material-ui/lab/Skeleton';
import type { EnvironmentDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { ButtonRow } from '../shared/components/ButtonRow';
import { ChangeEnvironmentLink } from '../shared/components/ChangeLink';
import { Definitions } from '../shared/components/Definitions';
import { Readable } from '../shared/components/Readable';
import { CheckSummary } from '../setup/CheckSummary';
import { useLinks } from '../shared/hooks/useLinks';
import { useEnvironment } from '../shared/hooks/useEnvironments';
import { useTemplateLink } from '../shared/hooks/useTemplateLink';
import { useText } from '../shared/hooks/useText';
import { placeOfEntity } from './entityPlace';
import { EnvironmentTrial } from './EnvironmentTrial';

/** Limits, pipelines, state and version of an environment, with links to the templates that change it. */
export const EntityEnvironmentCard = () => {
  const t = useText();
  const { cluster = '', namespace = '' } =
    placeOfEntity(useEntity().entity) ?? {};
  const place = { cluster, namespace };
  const query = useEnvironment(place);
  const addLink = useTemplateLink('new-pipeline', place);
  const removeLink = useTemplateLink('remove-environment', place);
  return (
    <EntityInfoCard
      title={t('entity.environment')}
      footerActions={
        query.data && (
          <ButtonRow gap={16}>
            {addLink && <Link to={addLink}>{t('entity.addPipeline')}</Link>}
            <ChangeEnvironmentLink {...place} />
            {/* Only users who may change or remove it get its content. */}
            {query.data.content && removeLink && (
              <Link to={removeLink}>{t('entity.remove')}</Link>
            )}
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
          {environment => <Facts {...environment} />}
        </Await>
        {/* No pods run in an environment without a bucket. */}
        {query.data?.bucket && <EnvironmentTrial {...place} />}
      </Readable>
    </EntityInfoCard>
  );
};

function Facts(environment: EnvironmentDetail) {
  const {
    cluster,
    namespace,
    limits = {},
    pipelines,
    version,
    checks,
  } = environment;
  const t = useText();
  const links = useLinks();
  return (
    <Definitions
      items={[
        [
          t('entity.state'),
          <Link key="state" to={links.setup()}>
            <CheckSummary lines={checks} />
          </Link>,
        ],
        [
          t('entity.pipelines'),
          pipelines.length === 0
            ? t('entity.noPipelines')
            : pipelines.map(name => (
                <div key={name}>
                  <Link to={links.pipeline({ cluster, namespace, name })}>
                    {name}
                  </Link>
                </div>
              )),
        ],
        ...Object.entries(limits).map(
          ([name, { limit, used }]) =>
            [
              t(`entity.limits.${name as 'cpu'}`),
              used === undefined ? limit : t('entity.used', { used, limit }),
            ] as const,
        ),
        [t('entity.version'), version && t(`entity.versions.${version}`)],
      ]}
    />
  );
}
