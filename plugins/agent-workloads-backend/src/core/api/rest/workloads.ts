import type { Router } from 'express';
import type {
  LaunchRequest,
  ListWorkloadsQuery,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CoreRouteOptions } from './CoreRouteOptions';
import {
  parseAttemptParams,
  parseListQuery,
  getValidatedQuery,
  parseWorkloadParams,
} from './requestParams';

export function addWorkloadRoutes(
  router: Router,
  { mutate, launcher, read, readAsUser, workloads }: CoreRouteOptions,
): void {
  router.get(
    '/workloads',
    read((req, caller) => workloads.list(parseListQuery(req), caller)),
  );

  router.get(
    '/workloads/filters',
    read((req, caller) =>
      workloads.getFilters(
        getValidatedQuery<Pick<ListWorkloadsQuery, 'archived'>>(req),
        caller,
      ),
    ),
  );

  const preview = readAsUser((req, { credentials }) =>
    launcher.preview(req.body, credentials, req.get('Idempotency-Key')),
  );
  const launch = mutate(req => {
    const request: LaunchRequest = req.body;
    const { cluster, namespace, name = '', pipeline } = request;
    const key = req.get('Idempotency-Key');
    return {
      eventId: 'workload-launch',
      meta: { cluster, namespace, name, pipeline: pipeline.name },
      act: async caller =>
        workloads.describe(
          await launcher.launch(request, caller.credentials, key),
          caller,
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
    read((req, caller) => {
      const { attempt } = getValidatedQuery<{ attempt?: number }>(req);
      return workloads.get({ ...parseWorkloadParams(req), attempt }, caller);
    }),
  );

  router.get(
    '/workloads/:cluster/:namespace/:name/attempts/:attempt',
    read((req, caller) =>
      workloads.getAttempt(parseAttemptParams(req), caller),
    ),
  );
}
