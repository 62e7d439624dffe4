import type { Router } from 'express';
import type { WorkloadLaunch } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listEntityWorkloads } from '../entities/listEntityWorkloads';
import { launchWorkload, previewLaunch } from '../launch/launchWorkload';
import { describeLaunched } from '../views/describeLaunched';
import { getAttemptView } from '../views/getAttemptView';
import { getWorkload } from '../views/getWorkload';
import { getWorkloadFilters } from '../views/getWorkloadFilters';
import { listWorkloads } from '../views/listWorkloads';
import type { RestServices } from './services';
import type { HttpCaller, RouteHelpers } from './handlers';
import {
  parseAttemptParams,
  parseListQuery,
  getValidatedQuery,
  parseWorkloadParams,
} from './requestParams';
import { withCanRevoke } from '../gates/revokeRemovedRequest';
import { withPolicyHold } from '../gates/withPolicyHold';
import { listPipelineActivity } from '../inventory/listPipelineActivity';

export function addWorkloadRoutes(
  services: RestServices,
  router: Router,
  { mutateAsUserOrService, read }: RouteHelpers,
): void {
  const as = (caller: HttpCaller) => ({ ...services, ...caller });
  router.get(
    '/workloads',
    read((req, caller) => listWorkloads(as(caller), parseListQuery(req))),
  );

  router.get(
    '/workloads/filters',
    read((req, caller) =>
      getWorkloadFilters(as(caller), getValidatedQuery(req)),
    ),
  );

  router.get(
    '/workloads/by-entity',
    read((req, caller) =>
      listEntityWorkloads(as(caller), getValidatedQuery(req)),
    ),
  );

  router.get(
    '/pipelines/activity',
    read((req, caller) => {
      const { pipelines } = getValidatedQuery<{ pipelines: string }>(req);
      return listPipelineActivity(as(caller), pipelines.split(','));
    }),
  );

  const preview = read((req, caller) =>
    previewLaunch(as(caller), req.body, req.get('Idempotency-Key')),
  );
  const launch = mutateAsUserOrService(req => {
    const request: WorkloadLaunch = req.body;
    const { cluster, namespace, name = '', pipeline } = request;
    const key = req.get('Idempotency-Key');
    return {
      eventId: 'workload-launch',
      meta: { cluster, namespace, name, pipeline: pipeline.name },
      act: async caller =>
        describeLaunched(
          as(caller),
          await launchWorkload(as(caller), request, key),
        ),
      resultMeta: ({ name: created, uid }) => ({ name: created, uid }),
      status: 201,
    };
  });
  router.post('/workloads', (req, res) => {
    const { dryRun } = getValidatedQuery<{ dryRun: boolean }>(req);
    return dryRun ? preview(req, res) : launch(req, res);
  });

  router.get(
    '/workloads/:cluster/:namespace/:name',
    read(async (req, caller) => {
      const { attempt } = getValidatedQuery<{ attempt?: number }>(req);
      const ref = { ...parseWorkloadParams(req), attempt };
      const context = as(caller);
      const workload = await withCanRevoke(
        context,
        await getWorkload(context, ref),
      );
      return withPolicyHold(context, workload);
    }),
  );

  router.get(
    '/workloads/:cluster/:namespace/:name/attempts/:attempt',
    read((req, caller) => getAttemptView(as(caller), parseAttemptParams(req))),
  );
}
