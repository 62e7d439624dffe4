import { AuthorizedEnvironments } from './AuthorizedEnvironments';
import { AuthorizedProvisioning } from './AuthorizedProvisioning';
import { findMissingPrerequisites } from './checkEnvironment';
import { createProvisioning } from './createProvisioning';
import { EnvironmentNotifier } from './EnvironmentNotifier';
import { addPipelineFormRoutes } from './pipelineForms';
import { registerDeleteEnvironment } from './registerDeleteEnvironment';
import { addProvisioningRoutes } from './router';
import type { CoreServices, ExtensionRegistry } from '../../core';

/** Creates, checks and removes environments, in clusters with a provisioner account. */
export function initProvisioning(
  services: CoreServices,
  extensions: ExtensionRegistry,
): void {
  const { clock, connections, logger, namespacePermissions } = services;
  const config = services.config.provisioning;
  const clusters = new Map(
    connections.map(({ store, provisioner: objects }) => {
      const { name } = store;
      const shared = config.sharedServices.find(
        entry => entry.cluster === name,
      );
      const provisioning =
        objects &&
        createProvisioning({
          ...{ objects, config, clock, sharedValues: shared?.values },
          logger: logger.child({ cluster: name }),
        });
      return [name, { store, provisioning }];
    }),
  );
  const options = { clusters, namespacePermissions };
  const provisioning = new AuthorizedProvisioning({
    ...options,
    requiredClaim: services.approvalsConfig.requiredClaim,
    notifier: new EnvironmentNotifier(services),
  });
  const environments = new AuthorizedEnvironments(options);
  registerDeleteEnvironment({ ...services, provisioning });
  extensions.addRoutes((router, helpers) => {
    addProvisioningRoutes(router, {
      ...helpers,
      provisioning,
      environments,
    });
    addPipelineFormRoutes(router, { ...helpers, ...services });
  });
  extensions.addPipelineCheck({
    rule: 'missing-in-environment',
    appliesToLaunch: true,
    check: (pipeline, namespace, store) =>
      findMissingPrerequisites(
        pipeline,
        clusters.get(store.name)?.provisioning?.objects,
        namespace,
        store,
      ),
  });
}
