import type { Router } from 'express';
import type {
  RequestResult,
  StopRunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasErrorName } from '../../runtime/hasErrorName';
import { deleteWorkload } from '../control/deleteWorkload';
import { stopWorkload } from '../control/stopWorkload';
import { revokeRemovedRequest } from '../gates/revokeRemovedRequest';
import type { RestServices } from './services';
import type { HttpCaller, RouteHelpers } from './handlers';
import {
  parseObjectRefParams,
  getValidatedQuery,
  parseWorkloadParams,
} from './requestParams';

const PATH = '/workloads/:cluster/:namespace/:name';
const resultMeta = ({ changed }: RequestResult) => ({ changed });

/** Stops and deletes workloads. */
export function addControlRoutes(
  services: RestServices,
  router: Router,
  { mutate }: RouteHelpers,
): void {
  const as = (caller: HttpCaller) => ({ ...services, ...caller });
  router.post(
    `${PATH}/stop`,
    mutate(req => {
      const body: StopRunRequest = req.body;
      return {
        eventId: 'workload-stop',
        meta: { ...body },
        act: caller => stopWorkload(as(caller), parseWorkloadParams(req), body),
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
        const ref = parseObjectRefParams(req);
        return deleteWorkload(as(caller), ref, uid).catch(async error => {
          const revoked =
            hasErrorName(error, 'NotFoundError') &&
            (await revokeRemovedRequest(as(caller), { ...ref, uid }));
          if (!revoked) throw error;
          return revoked;
        });
      },
      resultMeta,
    })),
  );
}
