import type { HumanDuration } from '@backstage/types';

// The schedule's type is inline. Importing Backstage's would make a backend that runs from source parse the types of Express,
// Knex and Node.js at every start, and RHDH's export refuses a second named type in this file.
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
        schedule?: {
          frequency:
            { cron: string } | string | HumanDuration | { trigger: 'manual' };
          timeout: string | HumanDuration;
          initialDelay?: string | HumanDuration;
          scope?: 'global' | 'local';
        };
      };
    };
  };
}
