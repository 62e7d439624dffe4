import { EntityInfoCard, useEntity } from '@backstage/plugin-catalog-react';
import { Link } from '@backstage/core-components';
import { useRouteRef } from '@backstage/core-plugin-api';
import Box from '@material-ui/core/Box';
import Skeleton from '@material-ui/lab/Skeleton';
import {
  type EnvironmentDetail,
  pipelineEntityName,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { templateRouteRef } from '../routes';
import { Await } from '../shared/components/Await';
import { Definitions } from '../shared/components/Definitions';
import { EntityLink } from '../shared/components/EntityLink';
import { Readable } from '../shared/components/Readable';
import { CheckSummary } from '../setup/CheckSummary';
import { useLinks } from '../shared/hooks/useLinks';
import { useEnvironment } from '../shared/hooks/useEnvironments';
import { useText } from '../shared/hooks/useText';
import { placeOfEntity } from './entityPlace';

/** Limits, pipelines, state and version of an environment, with links to the templates that change it. */
export const EntityEnvironmentCard = () => {
  const t = useText();
  const links = useLinks();
  const { cluster = '', namespace = '' } =
    placeOfEntity(useEntity().entity) ?? {};
  const place = { cluster, namespace };
  const query = useEnvironment(place);
  const templateRoute = useRouteRef(templateRouteRef);
  const formData = new URLSearchParams({ formData: JSON.stringify(place) });
  const renderTemplateLink = (templateName: string, label: string) =>
    templateRoute && (
      <Link
        to={`${templateRoute({
          namespace: 'default',
          templateName,
        })}?${formData}`}
      >
        {label}
      </Link>
    );
  return (
    <EntityInfoCard
      title={t('entity.environment')}
      footerActions={
        query.data && (
          <Box display="flex" flexWrap="wrap" gridGap="8px 16px">
            {renderTemplateLink('new-pipeline', t('entity.addPipeline'))}
            {query.data.form && (
              <Link to={links.change(place)}>
                {t('common.changeEnvironment')}
              </Link>
            )}
            {/* Only users who may change or remove it get its content. */}
            {query.data.content &&
              renderTemplateLink('remove-environment', t('entity.remove'))}
          </Box>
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
            : pipelines.map(name => {
                const kind = 'WorkflowTemplate' as const;
                const pipeline = { cluster, namespace, kind, name };
                return (
                  <div key={name}>
                    <EntityLink
                      entityRef={`resource:default/${pipelineEntityName(
                        pipeline,
                      )}`}
                    >
                      {name}
                    </EntityLink>
                  </div>
                );
              }),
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
