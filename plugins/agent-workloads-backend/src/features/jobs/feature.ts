import type { JobRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getValidatedQuery,
  parseObjectRefParams,
} from '../../core/api/rest/requestParams';
import type { JobServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { createJobMonitor } from './createJobMonitor';
import { JobPager } from './JobPager';
import {
  getCronWorkflow,
  getJob,
  listCronWorkflows,
  listJobs,
} from './queries';

/** Shows whether CronWorkflows, schedules and templates work, and tells their owners if they don't. It writes nothing to a cluster. */
export function initJobs(
  services: JobServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addClusterController(store => createJobMonitor(services, store));
  const pager = new JobPager(services);
  extensions.addRoutes((router, { read }) => {
    router.get(
      '/jobs',
      read((req, caller) =>
        listJobs({ ...services, ...caller }, pager, getValidatedQuery(req)),
      ),
    );
    router.get(
      '/jobs/:cluster/:namespace/:kind/:name',
      read((req, caller) => {
        const kind = req.params.kind as JobRef['kind'];
        const ref = { ...parseObjectRefParams(req), kind };
        return getJob({ ...services, ...caller }, ref);
      }),
    );
    router.get(
      '/cron-workflows',
      read((req, caller) =>
        listCronWorkflows(
          { ...services, ...caller },
          pager,
          getValidatedQuery(req),
        ),
      ),
    );
    router.get(
      '/cron-workflows/:cluster/:namespace/:name',
      read((req, caller) =>
        getCronWorkflow({ ...services, ...caller }, parseObjectRefParams(req)),
      ),
    );
  });
}
