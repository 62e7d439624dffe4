import type { Router } from 'express';
import type {
  RequestResult,
  RunAgainRequest,
  StopRunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { CoreRouteOptions } from './CoreRouteOptions';
import {
  parseObjectRefParams,
  getValidatedQuery,
  parseWorkloadParams,
} from './requestParams';

const PATH = '/workloads/:cluster/:namespace/:name';
const resultMeta = ({ changed }: RequestResult) => ({ changed });

/** Runs workloads again, stops and deletes them. */
export function addControlRoutes(
  router: Router,
  { mutate, control }: CoreRouteOptions,
): void {
  router.post(
    `${PATH}/run-again`,
    mutate(req => {
      const body: RunAgainRequest = req.body;
      return {
        eventId: 'workload-run-again',
        meta: { attempt: body.attempt },
        act: caller => control.runAgain(parseWorkloadParams(req), body, caller),
        resultMeta,
      };
    }),
  );

  router.post(
    `${PATH}/stop`,
    mutate(req => {
      const body: StopRunRequest = req.body;
      return {
        eventId: 'workload-stop',
        meta: { ...body },
        act: caller => control.stop(parseWorkloadParams(req), body, caller),
        resultMeta,
      };
    }),
  );

  router.delete(
    PATH,
    mutate(req => ({
      eventId: 'workload-delete',
      act: caller => {
        const { uid } = getValidatedQuery<{ uid: string }>(req);
        return control.delete(parseObjectRefParams(req), uid, caller);
      },
      resultMeta,
    })),
  );
}
