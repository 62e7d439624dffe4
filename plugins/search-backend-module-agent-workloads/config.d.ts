import type { SchedulerServiceTaskScheduleDefinitionConfig } from '@backstage/backend-plugin-api';

export interface Config {
  search?: {
    collators?: {
      /** The settings of the collator that makes workloads findable in Backstage's search. */
      agentWorkloads?: {
        /**
         * How often the collator rebuilds the search index of workloads, as a Backstage task
         * schedule with `frequency` and `timeout`. Default: every 5 minutes, with a timeout of 10
         * minutes.
         */
        schedule?: SchedulerServiceTaskScheduleDefinitionConfig;
      };
    };
  };
}
