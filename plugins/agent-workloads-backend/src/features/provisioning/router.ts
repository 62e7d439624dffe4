import type { Router } from 'express';
import type { JsonObject } from '@backstage/types';
import type {
  ArgoNamespaceRequest,
  ManifestRequest,
  ManifestResult,
  ObjectKey,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import {
  getValidatedQuery,
  parseObjectRefParams,
} from '../../core/api/rest/requestParams';
import type { ProvisioningServices } from './services';
import {
  createArgoNamespace,
  planArgoNamespace,
} from './argoNamespaces/operations';
import { findProvisioning } from './createProvisioning';
import { getEnvironment } from './environments/getEnvironment';
import {
  applyManifests,
  planManifests,
  readManifestStatus,
} from './apply/operations';
import {
  prepareEnvironment,
  removeEnvironment,
} from './environments/operations';
import { previewPipelineChange } from './pipelines/previewPipelineChange';
import { removePipeline } from './pipelines/removePipeline';

const MAX_AUDITED_OBJECTS = 50;

/** Creates and removes environments. Only for people; a service may act on behalf of a person. */
export function addProvisioningRoutes(
  services: ProvisioningServices,
  router: Router,
  { mutate, read, readAsUser }: RouteHelpers,
): void {
  const as = <T>(caller: T) => ({ ...services, ...caller });
  router.get(
    '/environments/:cluster/:namespace',
    read((req, caller) => {
      const { cluster = '', namespace = '' } = req.params;
      const provisioning = findProvisioning(services, cluster);
      const { platformValues } = getValidatedQuery<{
        platformValues?: string[];
      }>(req);
      return getEnvironment(
        as(caller),
        { cluster, namespace },
        provisioning,
        platformValues,
      );
    }),
  );

  const addManifestRoute = (operation: string, run: typeof planManifests) =>
    router.post(
      `/clusters/:cluster/manifests/${operation}`,
      mutate(req => {
        const { cluster = '' } = req.params;
        const request: ManifestRequest = req.body;
        return {
          eventId: `manifests-${operation}`,
          severityLevel: operation === 'plan' ? 'low' : 'high',
          meta: requestMeta(request),
          act: caller => run(as(caller), cluster, request),
          resultMeta,
        };
      }),
    );
  addManifestRoute('plan', planManifests);
  addManifestRoute('apply', applyManifests);

  router.post(
    '/clusters/:cluster/argo-namespaces/plan',
    readAsUser((req, caller) =>
      planArgoNamespace(as(caller), req.params.cluster ?? '', req.body),
    ),
  );

  router.post(
    '/clusters/:cluster/argo-namespaces',
    mutate(req => {
      const { cluster = '' } = req.params;
      const request: ArgoNamespaceRequest = req.body;
      return {
        eventId: 'argo-namespace-create',
        severityLevel: 'high',
        meta: { ...request },
        act: caller => createArgoNamespace(as(caller), cluster, request),
        resultMeta: ({ connected }) => ({ connected }),
      };
    }),
  );

  router.post(
    '/clusters/:cluster/manifests/status',
    mutate(req => {
      const { cluster = '' } = req.params;
      const { objects }: { objects: ObjectKey[] } = req.body;
      return {
        eventId: 'manifests-status',
        severityLevel: 'low',
        meta: {
          objects: objects.slice(0, MAX_AUDITED_OBJECTS).map(formatObjectPath),
        },
        act: async caller => ({
          items: await readManifestStatus(as(caller), cluster, objects),
        }),
      };
    }),
  );

  router.post(
    '/environments/:cluster/:namespace/prepare',
    mutate(req => {
      const { cluster = '', namespace = '' } = req.params;
      return {
        eventId: 'environment-prepare',
        act: caller => prepareEnvironment(as(caller), { cluster, namespace }),
        resultMeta: ({ changed }) => ({ changed }),
      };
    }),
  );

  router.post(
    '/pipelines/:cluster/:namespace/:name/form/previews',
    readAsUser((req, caller) =>
      previewPipelineChange(
        as(caller),
        parseObjectRefParams(req),
        req.body.answers,
      ),
    ),
  );

  router.delete(
    '/pipelines/:cluster/:namespace/:name',
    mutate(req => {
      const query = getValidatedQuery<{ dryRun: boolean; uid?: string }>(req);
      return {
        eventId: 'pipeline-delete',
        severityLevel: query.dryRun ? 'low' : 'high',
        meta: { dryRun: query.dryRun },
        act: caller =>
          removePipeline(as(caller), parseObjectRefParams(req), query),
        resultMeta: ({ state, schedules }) => ({ state, schedules }),
      };
    }),
  );

  router.delete(
    '/environments/:cluster/:namespace',
    mutate(req => {
      const { cluster = '', namespace = '' } = req.params;
      const { dryRun } = getValidatedQuery<{ dryRun: boolean }>(req);
      return {
        eventId: 'environment-delete',
        severityLevel: dryRun ? 'low' : 'high',
        meta: { dryRun },
        act: caller =>
          removeEnvironment(
            as(caller),
            { cluster, namespace },
            { dryRun, by: caller.credentials.principal.userEntityRef },
          ),
        resultMeta: ({ state }) => ({ state }),
      };
    }),
  );
}

/** Names the objects, never their content. */
function requestMeta({
  manifests,
  namespace = '',
  prune,
  overwrite = [],
}: ManifestRequest): JsonObject {
  return {
    namespace,
    prune: prune?.labelSelector ?? '',
    objects: manifests.slice(0, MAX_AUDITED_OBJECTS).map(formatRawManifestPath),
    ...(overwrite.length > 0 && {
      overwrite: overwrite
        .slice(0, MAX_AUDITED_OBJECTS)
        .map(edit => `${formatObjectPath(edit)}: ${edit.field}`),
    }),
  };
}

function resultMeta({ complete, objects }: ManifestResult): JsonObject {
  return {
    complete,
    objects: objects
      .slice(0, MAX_AUDITED_OBJECTS)
      .map(object => `${formatObjectPath(object)}: ${object.outcome}`),
  };
}

function formatObjectPath({
  kind,
  namespace,
  name,
}: Pick<ObjectKey, 'kind' | 'namespace' | 'name'>): string {
  return [kind, namespace, name].filter(Boolean).join('/');
}

/** The manifest is not validated yet, so this skips everything but short strings. */
function formatRawManifestPath(manifest: unknown): string {
  const { kind, metadata } = manifest as {
    kind?: unknown;
    metadata?: { namespace?: unknown; name?: unknown };
  };
  return [kind, metadata?.namespace, metadata?.name]
    .filter(part => typeof part === 'string' && part.length <= 253)
    .join('/');
}
