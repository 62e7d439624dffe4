import {
  coreServices,
  createBackendModule,
  readSchedulerServiceTaskScheduleDefinitionFromConfig,
  type RootConfigService,
  type SchedulerServiceTaskScheduleDefinition,
} from '@backstage/backend-plugin-api';
import { catalogProcessingExtensionPoint } from '@backstage/plugin-catalog-node';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { AgentWorkloadsClient } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readInventory } from './Inventory';
import { InventoryProvider } from './InventoryProvider';

const DEFAULT_SCHEDULE: SchedulerServiceTaskScheduleDefinition = {
  frequency: { minutes: 10 },
  timeout: { minutes: 2 },
  initialDelay: { minutes: 1 },
};

/**
 * Adds environments and pipelines to the catalog, and a software template for each pipeline that has the label
 * `agent-workloads.io/launchable`.
 * @public
 */
export const catalogModuleAgentWorkloads = createBackendModule({
  pluginId: 'catalog',
  moduleId: 'agent-workloads',
  register(reg) {
    reg.registerInit({
      deps: {
        auth: coreServices.auth,
        catalog: catalogProcessingExtensionPoint,
        config: coreServices.rootConfig,
        discovery: coreServices.discovery,
        events: eventsServiceRef,
        lifecycle: coreServices.lifecycle,
        logger: coreServices.logger,
        scheduler: coreServices.scheduler,
      },
      async init({ auth, catalog, config, events, logger, ...services }) {
        if (!config.has('agentWorkloads')) {
          logger.info(
            'The catalog gets no environments and pipelines, because the config has no section "agentWorkloads"',
          );
          return;
        }
        const api = new AgentWorkloadsClient({
          discoveryApi: services.discovery,
        });
        const provider = new InventoryProvider({
          read: () => readInventory(api, auth),
          logger,
          appUrl: config.getOptionalString('app.baseUrl'),
        });
        catalog.addEntityProvider(provider);
        await provider.listen(events);
        const runner = services.scheduler.createScheduledTaskRunner({
          ...readSchedule(config),
          // Each replica remembers what it provided, so each one runs this task.
          scope: 'local',
        });
        await runner.run({
          id: `${provider.getProviderName()}:read-all`,
          fn: async () => provider.update(),
        });
        services.lifecycle.addShutdownHook(() => provider.stop());
      },
    });
  },
});

function readSchedule(
  config: RootConfigService,
): SchedulerServiceTaskScheduleDefinition {
  const schedule = config.getOptionalConfig(
    'catalog.providers.agentWorkloads.schedule',
  );
  return schedule
    ? readSchedulerServiceTaskScheduleDefinitionFromConfig(schedule)
    : DEFAULT_SCHEDULE;
}
