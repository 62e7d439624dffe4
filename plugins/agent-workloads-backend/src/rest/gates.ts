import { NotFoundError } from '@backstage/errors';
import type {
  DecisionRequest,
  GateDossier,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Router } from 'express';
import type { Dossier } from '../domain/gate/dossier';
import { decisionView } from '../workloads/gateView';
import type { Routes } from './handlers';
import { Readers } from './Readers';
import { attemptRef, workloadRef } from './requests';

/** Shows gates, and takes decisions of people. */
export function addGateRoutes(
  router: Router,
  { approvals, artifacts, change, read, reminders, workloads }: Routes,
): void {
  const readers = new Readers();
  router.get(
    '/workloads/:cluster/:namespace/:name/attempts/:attempt/gates/:nodeId',
    read(async (req, caller, res) => {
      readers.add(caller.credentials, res);
      const { nodeId } = req.params;
      const ref = attemptRef(req);
      const { seen, files } = await artifacts.read(ref, caller);
      const found = seen.gates().find(({ gate }) => gate.nodeId === nodeId);
      const { gateHistory } = await workloads.get(ref, caller);
      const gate = gateHistory.find(view => view.nodeId === nodeId);
      if (!found || !gate)
        throw new NotFoundError(
          `The attempt ${ref.attempt} of ${ref.name} has no gate ${nodeId}`,
        );
      const dossier = await files.dossierOf(found.trusted ?? found.gate);
      return { gate, ...contentOf(dossier) } satisfies GateDossier;
    }),
  );

  router.post(
    '/workloads/:cluster/:namespace/:name/gates/:nodeId/decisions',
    change(req => {
      const { nodeId = '' } = req.params;
      const gate = { ...workloadRef(req), nodeId };
      const body: DecisionRequest = req.body;
      const idempotencyKey = req.get('Idempotency-Key') ?? '';
      return {
        eventId: 'gate-decide',
        severityLevel: 'high',
        meta: { decision: body.decision },
        act: async caller =>
          decisionView(
            await approvals.decide(gate, { ...body, idempotencyKey }, caller),
          ),
        resultMeta: ({ id, by }) => ({ decisionId: id, by }),
        status: 201,
      };
    }),
  );

  router.post(
    '/workloads/:cluster/:namespace/:name/gates/:nodeId/reminders',
    change(req => {
      const { nodeId = '' } = req.params;
      return {
        eventId: 'gate-remind',
        severityLevel: 'low',
        act: caller => reminders.send({ ...workloadRef(req), nodeId }, caller),
      };
    }),
  );
}

function contentOf({ proposal, actions }: Dossier): Omit<GateDossier, 'gate'> {
  const { summary, confidence, questions = [] } = proposal ?? {};
  return {
    isReadable: proposal !== undefined,
    ...(summary !== undefined && { summary }),
    ...(confidence !== undefined && { confidence }),
    questions,
    actions: actions.map(({ proposed, verdict, reason, before, runs }) => ({
      proposed,
      ...(verdict && { verdict }),
      ...(reason && { reason }),
      ...(before && { before }),
      ...(runs && { runs }),
    })),
  };
}
