import type { Router } from 'express';
import { listClusterViews } from '../inventory/listClusterViews';
import { listEnvironments } from '../inventory/Environments';
import { findInventoryGaps } from '../inventory/cacheGaps';
import { listPipelines } from '../inventory/Pipelines';
import type { CoreServices } from '../../wiring/createCoreServices';
import type { RouteHelpers } from './handlers';
import { getValidatedQuery } from './requestParams';
import { isReachable } from '../../kube/Clusters';

/** Lists clusters, environments and pipelines in the namespaces that the caller may see. All others seem not to exist. */
export function addClusterRoutes(
  services: CoreServices,
  router: Router,
  { read }: RouteHelpers,
): void {
  const { clusters, connections, gateSeconds, newNamespaces } = services;
  const { namespacePermissions, policyHealth, settings } = services;
  router.get(
    '/clusters',
    read(async (_req, { credentials }) => {
      const visible = await namespacePermissions.getVisible(credentials);
      return {
        items: listClusterViews(clusters, visible).map(view => ({
          ...view,
          newNamespaces: connections.some(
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
    const healthy = policy.healthy && [...clusters.values()].every(isReachable);
    res.status(healthy ? 200 : 503).json({ healthy });
  });

  router.get(
    '/environments',
    read(async (req, { credentials }) => {
      const where = getValidatedQuery<{ cluster?: string }>(req);
      const view = await namespacePermissions.getView(credentials);
      return {
        items: listEnvironments(clusters, where, view),
        incomplete: findInventoryGaps(clusters, where, view.visible),
      };
    }),
  );

  router.get(
    '/pipelines',
    read(async (req, { credentials }) => {
      const where = getValidatedQuery<{ cluster?: string; namespace?: string }>(
        req,
      );
      const view = await namespacePermissions.getView(credentials);
      const defaults = { settings, gateSeconds };
      return {
        items: listPipelines(clusters, where, { ...view, ...defaults }),
        incomplete: findInventoryGaps(clusters, where, view.visible),
      };
    }),
  );
}
