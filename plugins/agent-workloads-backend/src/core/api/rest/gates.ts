import type { DecisionRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Router } from 'express';
import { toDecisionView } from '../views/toGateView';
import { continueActions } from '../gates/continueActions';
import { decideGate } from '../gates/decideGate';
import { keepMaskedAnswers } from '../gates/keepMaskedAnswers';
import { listGatePreviews } from '../gates/listGatePreviews';
import { readGateDossier } from '../gates/readGateDossier';
import type { ApproverCredentials } from '../../execution/ApproverCredentials';
import type { RestServices } from './services';
import type { HttpCaller, RouteHelpers } from './handlers';
import { DownloadLimiter } from './DownloadLimiter';
import {
  getValidatedQuery,
  parseAttemptParams,
  parseWorkloadParams,
} from './requestParams';

/** Routes to read gates and to submit decisions. */
export function addGateRoutes(
  services: RestServices & { approverCredentials: ApproverCredentials },
  router: Router,
  { mutate, read }: RouteHelpers,
): void {
  const as = (caller: HttpCaller) => ({ ...services, ...caller });
  const limiter = new DownloadLimiter();
  router.get(
    '/workloads/:cluster/:namespace/:name/attempts/:attempt/gates/:nodeId',
    read(async (req, caller, res) => {
      limiter.acquire(caller.credentials, res);
      return readGateDossier(as(caller), {
        ...parseAttemptParams(req),
        nodeId: req.params.nodeId ?? '',
      });
    }),
  );

  router.get(
    '/gates/previews',
    read((req, caller, res) => {
      limiter.acquire(caller.credentials, res);
      const { workloads, summary = false } = getValidatedQuery<{
        workloads: string;
        summary?: boolean;
      }>(req);
      return listGatePreviews(as(caller), workloads.split(','), summary);
    }),
  );

  router.post(
    '/workloads/:cluster/:namespace/:name/gates/:nodeId/decisions',
    mutate(req => {
      const { nodeId = '' } = req.params;
      const gate = { ...parseWorkloadParams(req), nodeId };
      const body: DecisionRequest = req.body;
      const idempotencyKey = req.get('Idempotency-Key') ?? '';
      return {
        eventId: 'gate-decide',
        severityLevel: 'high',
        meta: { decision: body.decision },
        act: async caller => {
          const selection = await keepMaskedAnswers(
            as(caller),
            gate,
            body.selection,
          );
          const request = { ...body, selection, idempotencyKey };
          const decision = await decideGate(as(caller), gate, request);
          // The decision is already recorded. Without the mark, a rule's form counts it as given
          // from the list.
          if (body.onPage && body.decision === 'approve')
            await services.gateEvaluations
              .markApprovedInUi(decision)
              .catch(() => {});
          const view = toDecisionView(decision);
          // The response must not reveal the answers that were put back.
          return selection === body.selection
            ? view
            : { ...view, selection: body.selection };
        },
        resultMeta: ({ id, by }) => ({ decisionId: id, by }),
        status: 201,
      };
    }),
  );

  router.post(
    '/workloads/:cluster/:namespace/:name/gates/:nodeId/continuations',
    mutate(req => {
      const gate = {
        ...parseWorkloadParams(req),
        nodeId: req.params.nodeId ?? '',
      };
      return {
        eventId: 'gate-continue',
        severityLevel: 'high',
        act: caller => continueActions(as(caller), gate),
      };
    }),
  );
}
