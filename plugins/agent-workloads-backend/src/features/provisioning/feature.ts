import { findMissingPrerequisites } from './checkEnvironment';
import { addPipelineFormRoutes } from './pipelineForms';
import { registerDeleteEnvironment } from './registerDeleteEnvironment';
import { addProvisioningRoutes } from './router';
import type { CoreServices, ExtensionRegistry } from '../../core';
import { findProvisioning } from './createProvisioning';

/** Creates, checks and removes environments, in clusters with a provisioner account. */
export function initProvisioning(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  registerDeleteEnvironment(services);
  extensions.addRoutes((router, helpers) => {
    addProvisioningRoutes(services, router, helpers);
    addPipelineFormRoutes(services, router, helpers);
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
