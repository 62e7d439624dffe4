import type { Router } from 'express';
import { clusterViews } from '../inventory/clusterViews';
import { listEnvironments } from '../inventory/Environments';
import { inventoryGaps } from '../inventory/gaps';
import { listPipelines } from '../inventory/Pipelines';
import type { Routes } from './handlers';
import { queryOf } from './requests';

/** Lists clusters, environments and pipelines in the namespaces that the caller may see. All others seem not to exist. */
export function addClusterRoutes(
  router: Router,
  {
    clusters,
    environments,
    gateSeconds,
    namespacePermissions,
    policyHealth,
    provisioning,
    read,
    settings,
    setup,
  }: Routes,
): void {
  router.get(
    '/clusters',
    read(async (_req, { credentials }) => {
      const visible = await namespacePermissions.visible(credentials);
      return {
        items: clusterViews(clusters, visible).map(view => ({
          ...view,
          newNamespaces: provisioning.namespacesIn(view.name),
        })),
        policy: await policyHealth.read(),
      };
    }),
  );

  router.get(
    '/setup',
    read(async (_req, { credentials }) =>
      setup.report(await namespacePermissions.visible(credentials)),
    ),
  );

  router.get('/health', async (_req, res) => {
    const healthy = await setup.isHealthy();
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
    '/environments/:cluster/:namespace',
    read((req, caller) => {
      const { cluster = '', namespace = '' } = req.params;
      return environments.get({ cluster, namespace }, caller);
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
