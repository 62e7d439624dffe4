import type { Router } from 'express';
import {
  agentWorkloadCreatePermission,
  agentWorkloadEmergencyStopPermission,
  agentWorkloadEnvironmentDeletePermission,
  agentWorkloadEnvironmentReadPermission,
  agentWorkloadManifestApplyPermission,
  agentWorkloadPipelineApplyPermission,
  agentWorkloadPipelineGovernPermission,
  type EnvironmentView,
  type ListEnvironmentsQuery,
  type ListPipelinesQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describeSharedServices } from '../inventory/describeSharedServices';
import { listClusterViews } from '../inventory/listClusterViews';
import { listSkippedRuns } from '../inventory/listSkippedRuns';
import {
  type EnvironmentSource,
  restrictsPipelines,
} from '../inventory/Environments';
import { queryEnvironments } from '../inventory/queryEnvironments';
import { findInventoryGaps } from '../inventory/cacheGaps';
import { isQueriedNamespace } from '../inventory/findPipelines';
import { filterConnectedGaps, summarizeGaps } from '../inventory/patternGaps';
import { listPipelines } from '../inventory/Pipelines';
import { readPipelineContainers } from '../inventory/readPipelineContainers';
import type { RestServices } from './services';
import type { RouteHelpers } from './handlers';
import { getValidatedQuery, parseObjectRefParams } from './requestParams';
import {
  ANY_NAMESPACE,
  type NamespaceDecision,
} from '../permissions/NamespacePermissions';
import { ONLY_ADMINISTRATORS } from '../permissions/roles/Holders';
import { isReachable } from '../../kube/Clusters';
import {
  authorizePipelineEditor,
  describePipelineAccess,
} from '../inventory/authorizePipelineEditor';

/** Lists clusters, environments and pipelines in the namespaces that the caller may see. All others seem not to exist. */
export function addClusterRoutes(
  services: RestServices,
  router: Router,
  { read }: RouteHelpers,
): void {
  const { clusters, clusterClients, newNamespaces } = services;
  const { namespacePermissions, policyHealth, settings } = services;
  router.get(
    '/clusters',
    read(async (req, { credentials }) => {
      const query = getValidatedQuery<{ summary: boolean }>(req);
      const { visible, changeable } = await namespacePermissions.authorize(
        credentials,
        {
          visible: agentWorkloadEnvironmentReadPermission,
          changeable: agentWorkloadManifestApplyPermission,
        },
      );
      const views = await Promise.all(
        listClusterViews(clusters, visible, query).map(async view => {
          const skippedRuns = await listSkippedRuns(
            services,
            view.name,
            visible,
            query,
          );
          return skippedRuns.length > 0 ? { ...view, skippedRuns } : view;
        }),
      );
      return {
        items: views.map(view => ({
          ...view,
          ...describeSharedServices(services.config.provisioning, view.name, {
            withDefaults: !changeable.isDenied,
          }),
          ...(!visible.isDenied && {
            defaultApprovers: [...settings.defaultApprovers],
          }),
          ...(!visible.isDenied && {
            namespacePatterns: clusters
              .get(view.name)
              ?.patterns.filter(({ readOnly }) => !readOnly)
              .map(({ namespace }) => namespace),
          }),
          newNamespaces: clusterClients.some(
            ({ store, provisioner }) => provisioner && store.name === view.name,
          )
            ? newNamespaces
            : [],
        })),
        policy: await policyHealth.read(),
      };
    }),
  );

  router.get('/health', async (_req, res) => {
    const policy = await policyHealth.read();
    const healthy =
      policy.healthy &&
      [...clusters.values()].every(isReachable) &&
      !services.stops.leases.some(({ isUnanswered }) => isUnanswered) &&
      services.healthChecks.every(isHealthy => isHealthy());
    res.status(healthy ? 200 : 503).json({ healthy });
  });

  router.get(
    '/environments',
    read(async (req, { credentials }) => {
      const query = getValidatedQuery<ListEnvironmentsQuery>(req);
      const view = await namespacePermissions.authorize(credentials, {
        visible: agentWorkloadEnvironmentReadPermission,
        launchable: agentWorkloadCreatePermission,
        pipelines: agentWorkloadPipelineApplyPermission,
        governed: agentWorkloadPipelineGovernPermission,
        changeable: agentWorkloadManifestApplyPermission,
        removable: agentWorkloadEnvironmentDeletePermission,
        stoppable: agentWorkloadEmergencyStopPermission,
      });
      const describe: EnvironmentSource = async environments => {
        let items: EnvironmentView[] = environments.map(environment => ({
          ...environment,
          mayAddPipeline:
            view.pipelines.includes(environment) &&
            (!restrictsPipelines(clusters, environment) ||
              view.governed.includes(environment) ||
              view.changeable.includes(environment)),
          mayChange: view.changeable.includes(environment),
          mayRemove: view.removable.includes(environment),
        }));
        for (const source of services.environmentSources)
          items = await source(items);
        return items;
      };
      const createRefusal = findCreateRefusal(view.changeable);
      return {
        ...(await queryEnvironments(clusters, query, view, describe)),
        mayCreate: !createRefusal,
        ...(createRefusal && { createRefusal }),
        incomplete: filterConnectedGaps(
          clusters,
          findInventoryGaps(clusters, query, view.visible),
          () => false,
        ),
      };
    }),
  );

  router.get(
    '/pipelines/:cluster/:namespace/:name/containers',
    read((req, { credentials }) =>
      readPipelineContainers(
        { ...services, credentials },
        parseObjectRefParams(req),
      ),
    ),
  );
  router.get(
    '/pipelines',
    read(async (req, { credentials }) => {
      const query = getValidatedQuery<ListPipelinesQuery>(req);
      const view = await namespacePermissions.authorize(credentials, {
        visible: agentWorkloadEnvironmentReadPermission,
        launchable: agentWorkloadCreatePermission,
        stoppable: agentWorkloadEmergencyStopPermission,
      });
      const access = await authorizePipelineEditor(services, credentials);
      const { items, total } = listPipelines(clusters, query, {
        ...view,
        settings,
      });
      const gaps = filterConnectedGaps(
        clusters,
        findInventoryGaps(clusters, query, view.visible),
        connection =>
          !connection.pattern ||
          isQueriedNamespace(query, connection.namespace, connection),
      );
      return {
        items: items.map(pipeline => ({
          ...pipeline,
          ...describePipelineAccess(services, access, pipeline),
        })),
        total,
        incomplete: query.limit ? summarizeGaps(clusters, gaps) : gaps,
      };
    }),
  );
}

/** A policy with conditions may allow a namespace that doesn't exist yet. */
function findCreateRefusal(changeable: NamespaceDecision): string | undefined {
  const what = 'create environments';
  return changeable.isDenied
    ? changeable.findRefusal(ANY_NAMESPACE, what)
    : changeable.roles.findRefusal(ONLY_ADMINISTRATORS, what);
}
