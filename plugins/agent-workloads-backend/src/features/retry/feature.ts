import type {
  RequestResult,
  RetryRequest,
  RunAgainRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { JsonObject } from '@backstage/types';
import type { Router } from 'express';
import type { RouteHelpers } from '../../core/api/rest/handlers';
import {
  parseObjectRefParams,
  parseWorkloadParams,
} from '../../core/api/rest/requestParams';
import { runWorkloadAgain } from '../../core/api/control/runWorkloadAgain';
import { previewRunAgain } from '../../core/api/gates/previewRunAgain';
import type { RetryServices } from './services';
import type { ExtensionRegistry } from '../../core/wiring/ExtensionRegistry';
import { findOutsideRun } from './operators/OutsideRun';
import { previewCronRun } from './operators/previewCronRun';
import { previewResubmission, resubmitRun } from './operators/resubmitRun';
import {
  previewOutsideRetry,
  retryOutsideRun,
} from './operators/retryOutsideRun';
import { runCronWorkflow } from './operators/runCronWorkflow';
import { previewRetry, retryRun } from './retryRun';

const PATH = '/workloads/:cluster/:namespace/:name';

/** Repeats runs: those that Backstage launched, and for a namespace's operators also outside runs and CronWorkflows. */
export function initRetry(
  services: RetryServices,
  extensions: ExtensionRegistry,
): void {
  extensions.addRoutes((router, helpers) =>
    addRoutes(services, router, helpers),
  );
  extensions.addPruner(before => services.repairs.prune(before));
}

function addRoutes(
  services: RetryServices,
  router: Router,
  { read, mutate }: RouteHelpers,
): void {
  for (const [path, previewLaunched, previewOutside] of [
    ['retry', previewRetry, previewOutsideRetry],
    ['run-again', previewRunAgain, previewResubmission],
  ] as const)
    router.get(
      `${PATH}/${path}`,
      read(async (req, caller) => {
        const context = { ...services, ...caller };
        const ref = parseWorkloadParams(req);
        const outside = await findOutsideRun(context, ref);
        return outside
          ? previewOutside(context, outside)
          : previewLaunched(context, ref);
      }),
    );
  router.post(
    `${PATH}/retry`,
    mutate(req => {
      const body: RetryRequest = req.body;
      return {
        eventId: 'workload-retry',
        meta: { attempt: body.attempt },
        async act(caller) {
          const context = { ...services, ...caller };
          const ref = parseWorkloadParams(req);
          const outside = await findOutsideRun(context, ref);
          return outside
            ? retryOutsideRun(context, outside, body)
            : retryRun(context, ref, body);
        },
        resultMeta,
      };
    }),
  );
  router.post(
    `${PATH}/run-again`,
    mutate(req => {
      const body: RunAgainRequest = req.body;
      return {
        eventId: 'workload-run-again',
        meta: { attempt: body.attempt },
        async act(caller) {
          const context = { ...services, ...caller };
          const ref = parseWorkloadParams(req);
          const outside = await findOutsideRun(context, ref);
          return outside
            ? resubmitRun(context, outside, body, req.get('Idempotency-Key'))
            : runWorkloadAgain(context, ref, body);
        },
        resultMeta,
      };
    }),
  );
  router.get(
    '/cron-workflows/:cluster/:namespace/:name/run-preview',
    read((req, caller) =>
      previewCronRun({ ...services, ...caller }, parseObjectRefParams(req)),
    ),
  );
  router.post(
    '/cron-workflows/:cluster/:namespace/:name/runs',
    mutate(req => ({
      eventId: 'cron-workflow-run',
      act: caller =>
        runCronWorkflow(
          { ...services, ...caller },
          parseObjectRefParams(req),
          req.get('Idempotency-Key') ?? '',
        ),
      resultMeta,
    })),
  );
}

function resultMeta({ changed, workload }: RequestResult): JsonObject {
  return { changed, ...(workload && { workload }) };
}
