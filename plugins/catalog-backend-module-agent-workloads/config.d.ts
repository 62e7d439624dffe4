import type { SchedulerServiceTaskScheduleDefinitionConfig } from '@backstage/backend-plugin-api';

export interface Config {
  catalog?: {
    providers?: {
      /** The settings of the entity provider that adds environments and pipelines to the catalog. */
      agentWorkloads?: {
        /**
         * How often the provider refreshes all environments and pipelines in the catalog, as a
         * Backstage task schedule with `frequency` and `timeout`. It also refreshes after each
         * change. Default: every 10 minutes, with a timeout of 2 minutes.
         */
        schedule?: SchedulerServiceTaskScheduleDefinitionConfig;
      };
    };
  };
}
