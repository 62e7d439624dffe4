import { NotFoundError } from '@backstage/errors';
import type { Router } from 'express';
import {
  authorizePipelineEditor,
  toPipelineEditor,
} from '../../../core/api/inventory/authorizePipelineEditor';
import { assertNamespacesAllowed } from '../../../core/api/permissions/NamespacePermissions';
import type { RouteHelpers } from '../../../core/api/rest/handlers';
import { parseObjectRefParams } from '../../../core/api/rest/requestParams';
import { getSharedValues } from '../../../core/config/provisioningConfig';
import { getClusterOrThrow } from '../../../core/kube/Clusters';
import { assertNotConnected } from '../../../core/kube/namespaces/requireNamespace';
import type { ProvisioningServices } from '../services';
import { CatalogTemplates } from '../CatalogTemplates';
import { findRepository } from '../environments/gitRepository';
import { buildPipelineForm } from './buildPipelineForm';
import {
  buildCurrentFields,
  findOutdatedPipeline,
} from './findOutdatedPipeline';
import { getPipelineTemplate } from './templateRecord';

/** Serves pipelines as form values for the template that creates them, to callers who may change them. */
export function addPipelineFormRoutes(
  services: ProvisioningServices,
  router: Router,
  { readAsUser }: RouteHelpers,
): void {
  router.get(
    '/pipelines/:cluster/:namespace/:name/form',
    readAsUser(async (req, { credentials }) => {
      const ref = parseObjectRefParams(req);
      const store = getClusterOrThrow(services.clusters, ref.cluster);
      const access = await authorizePipelineEditor(services, credentials);
      assertNamespacesAllowed(
        [{ ...ref, template: ref }],
        access.pipelines,
        `change ${ref.name}`,
      );
      assertNotConnected(store, ref.namespace);
      // The cache may not have the last change.
      const template = await store.readTemplate(ref);
      if (!template)
        throw new NotFoundError(
          `There is no pipeline "${ref.name}" in ${ref.namespace}`,
        );
      const shared = getSharedValues(services, store.name);
      const templates = await CatalogTemplates.read(services, [
        getPipelineTemplate(template),
      ]);
      return buildPipelineForm(
        store.name,
        template,
        toPipelineEditor(
          store,
          [ref],
          credentials.principal.userEntityRef,
          access,
        ),
        {
          outdated: findOutdatedPipeline(template, shared, templates),
          platform: buildCurrentFields(template, shared),
          hasRepository:
            findRepository(services.config.provisioning, store.name) !==
            undefined,
        },
      );
    }),
  );
}
