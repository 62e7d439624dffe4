import type { HumanDuration } from '@backstage/types';

// The schedule's type is inline. Importing Backstage's would make a backend that runs from source parse the types of Express,
// Knex and Node.js at every start, and RHDH's export refuses a second named type in this file.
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
