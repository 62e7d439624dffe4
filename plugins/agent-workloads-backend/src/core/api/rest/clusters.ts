import type { Router } from 'express';
import { clusterViews } from '../inventory/clusterViews';
import { listEnvironments } from '../inventory/Environments';
import { inventoryGaps } from '../inventory/gaps';
import { listPipelines } from '../inventory/Pipelines';
import type { CoreRouteOptions } from './CoreRouteOptions';
import { queryOf } from './requests';
import { isReachable } from '../../kube/Clusters';

/** Lists clusters, environments and pipelines in the namespaces that the caller may see. All others seem not to exist. */
export function addClusterRoutes(
  router: Router,
  {
    clusters,
    connections,
    gateSeconds,
    newNamespaces,
    namespacePermissions,
    policyHealth,
    read,
    settings,
  }: CoreRouteOptions,
): void {
  router.get(
    '/clusters',
    read(async (_req, { credentials }) => {
      const visible = await namespacePermissions.visible(credentials);
      return {
        items: clusterViews(clusters, visible).map(view => ({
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
      const where = queryOf<{ cluster?: string }>(req);
      const view = await namespacePermissions.viewOf(credentials);
      return {
        items: listEnvironments(clusters, where, view),
        incomplete: inventoryGaps(clusters, where, view.visible),
      };
    }),
  );

  router.get(
    '/pipelines',
    read(async (req, { credentials }) => {
      const where = queryOf<{ cluster?: string; namespace?: string }>(req);
      const view = await namespacePermissions.viewOf(credentials);
      const defaults = { settings, gateSeconds };
      return {
        items: listPipelines(clusters, where, { ...view, ...defaults }),
        incomplete: inventoryGaps(clusters, where, view.visible),
      };
    }),
  );
}
