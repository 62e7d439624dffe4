import { NotFoundError } from '@backstage/errors';
import type { Router } from 'express';
import {
  agentWorkloadManifestApplyPermission,
  agentWorkloadPipelineApplyPermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { clusterNamed } from '../../core/kube/Clusters';
import { pipelineForm } from './pipelineForm';
import { assertIn } from '../../core/api/permissions';
import { managerOf, PLATFORM_MANAGER } from './objectNames';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import { objectRef } from '../../core/api/rest/requests';
import type { Clusters } from '../../core/kube/Clusters';
import type { NamespacePermissions } from '../../core/api/permissions';

interface Options extends RouteHelpers {
  clusters: Clusters;
  namespacePermissions: NamespacePermissions;
}

/** Pipelines as answers of the template that makes them, for people who may change them. */
export function addPipelineFormRoutes(
  router: Router,
  { clusters, namespacePermissions, readAsPerson }: Options,
): void {
  router.get(
    '/pipelines/:cluster/:namespace/:name/form',
    readAsPerson(async (req, { credentials }) => {
      const ref = objectRef(req);
      const store = clusterNamed(clusters, ref.cluster);
      const applying = agentWorkloadPipelineApplyPermission;
      const { allowed, platform } = await namespacePermissions.ask(
        credentials,
        { allowed: applying, platform: agentWorkloadManifestApplyPermission },
      );
      assertIn([ref], allowed, applying);
      // The cache may not have the last change, and does not say who made it.
      const template = await store.readTemplate(ref);
      if (!template)
        throw new NotFoundError(
          `There is no pipeline "${ref.name}" in ${ref.namespace}`,
        );
      return pipelineForm(
        store.name,
        template,
        platform.includes(ref)
          ? PLATFORM_MANAGER
          : managerOf(credentials.principal.userEntityRef),
      );
    }),
  );
}
