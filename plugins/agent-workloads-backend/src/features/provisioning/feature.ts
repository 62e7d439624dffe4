import { findMissingPrerequisites } from './environments/checkEnvironment';
import { addPipelineFormRoutes } from './pipelines/pipelineForms';
import { registerDeleteEnvironment } from './environments/registerDeleteEnvironment';
import {
  findOutdated,
  readCatalogTemplates,
} from './environments/findOutdated';
import { addProvisioningRoutes } from './router';
import { readBudget } from '../../core/domain/pipeline/budget';
import { getClusterOrThrow } from '../../core/kube/Clusters';
import { findEnvironment } from '../../core/kube/templates';
import type { ProvisioningServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { findProvisioning } from './createProvisioning';
import { findApproverShortage } from './pipelines/findApproverShortage';
import { describeInheritance } from './pipelines/pipelineDependents';

/** Creates, checks and removes environments, in clusters with a provisioner account. */
export function initProvisioning(
  services: ProvisioningServices,
  extensions: ExtensionRegistry,
): void {
  registerDeleteEnvironment(services);
  extensions.addRoutes((router, helpers) => {
    addProvisioningRoutes(services, router, helpers);
    addPipelineFormRoutes(services, router, helpers);
  });
  extensions.addEnvironmentSource(async environments => {
    const found = environments.map(view => {
      const store = getClusterOrThrow(services.clusters, view.cluster);
      return { view, store, configMap: findEnvironment(store, view.namespace) };
    });
    const templates = await readCatalogTemplates(
      services,
      found.flatMap(({ configMap }) => configMap ?? []),
      found.flatMap(({ store, view }) => store.templates.list(view.namespace)),
    );
    const context = { ...services, templates };
    return found.map(({ view, store, configMap }) => ({
      ...view,
      ...(configMap &&
        findOutdated(context, store, configMap, {
          withValues: view.mayChange ?? false,
        })),
    }));
  });
  extensions.addPipelineCheck({
    rule: 'reuses-name',
    appliesToLaunch: false,
    check: (pipeline, namespace, store) =>
      describeInheritance(
        services,
        store,
        { namespace, name: pipeline.metadata.name },
        readBudget(pipeline).budget,
      ),
  });
  extensions.addPipelineCheck({
    rule: 'too-few-approvers',
    // A launch checks its own approvers.
    appliesToLaunch: false,
    check: (pipeline, namespace, store) =>
      findApproverShortage(services, pipeline, namespace, store),
  });
  extensions.addPipelineCheck({
    rule: 'missing-in-environment',
    appliesToLaunch: true,
    check: (pipeline, namespace, store) =>
      findMissingPrerequisites(
        pipeline,
        findProvisioning(services, store.name)?.objects,
        namespace,
        store,
      ),
  });
}
