import type { JobRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Request } from 'express';
import {
  getValidatedQuery,
  parseObjectRefParams,
} from '../../core/api/rest/requestParams';
import type { JobServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { createJobMonitor } from './createJobMonitor';
import { JobCheckStatus } from './JobCheckStatus';
import { JobPager } from './JobPager';
import {
  dismissJobFailures,
  getCronWorkflow,
  getJob,
  listCronWorkflows,
  listJobs,
  listJobTimes,
} from './queries';

const JOB_PATH = '/jobs/:cluster/:namespace/:kind/:name';

/** Shows whether CronWorkflows, schedules and templates work, and tells their owners if they don't. It writes nothing to a cluster. */
export function initJobs(
  services: JobServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addClusterController(store => {
    const status = new JobCheckStatus(store.name, services.clock);
    extensions.addHealthCheck(() => !status.isFailing());
    return createJobMonitor(services, store, status);
  });
  const pager = new JobPager(services);
  extensions.addRoutes((router, { read, mutate }) => {
    router.get(
      '/jobs',
      read((req, caller) =>
        listJobs({ ...services, ...caller }, pager, getValidatedQuery(req)),
      ),
    );
    router.get(
      JOB_PATH,
      read((req, caller) => getJob({ ...services, ...caller }, parseRef(req))),
    );
    router.get(
      `${JOB_PATH}/times`,
      read((req, caller) =>
        listJobTimes(
          { ...services, ...caller },
          parseRef(req),
          getValidatedQuery(req),
        ),
      ),
    );
    router.post(
      `${JOB_PATH}/dismissals`,
      mutate(req => ({
        eventId: 'job-dismiss',
        meta: req.body,
        act: caller =>
          dismissJobFailures(
            { ...services, ...caller },
            parseRef(req),
            req.body,
          ),
        resultMeta: ({ changed }) => ({ changed }),
      })),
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

function parseRef(req: Request): JobRef {
  const kind = req.params.kind as JobRef['kind'];
  return { ...parseObjectRefParams(req), kind };
}
