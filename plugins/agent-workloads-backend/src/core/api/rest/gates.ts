import { NotFoundError } from '@backstage/errors';
import {
  isFinalPhase,
  type DecisionRequest,
  type GateDossier,
  type Objection,
  type PortalAction,
  type ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Router } from 'express';
import type { Dossier } from '../../domain/gate/dossier';
import type { RequestContent } from '../../domain/request/requestContent';
import { listOriginWarnings } from '../../domain/request/requiredActions';
import { findActionDescriptor } from '../../domain/actions/actionDescriptors';
import {
  findCurrentAction,
  toPortalResult,
} from '../../domain/actions/actionRecords';
import { toDecisionView } from '../workloads/toGateView';
import { readRunFiles } from '../artifacts/readArtifacts';
import { continueActions, mayContinueActions } from '../gates/continueActions';
import { decideGate } from '../gates/decideGate';
import { listObjections } from '../gates/listObjections';
import { getWorkload } from '../workloads/readWorkloads';
import type { ApproverCredentials } from '../../execution/ApproverCredentials';
import type { CoreServices } from '../../wiring/createCoreServices';
import type { HttpCaller, RouteHelpers } from './handlers';
import { DownloadLimiter } from './DownloadLimiter';
import { parseAttemptParams, parseWorkloadParams } from './requestParams';
import { readGateContext } from '../artifacts/readGateContext';

/** Routes to read gates and to submit decisions. */
export function addGateRoutes(
  services: CoreServices & { approverCredentials: ApproverCredentials },
  router: Router,
  { mutate, read }: RouteHelpers,
): void {
  const as = (caller: HttpCaller) => ({ ...services, ...caller });
  const limiter = new DownloadLimiter();
  router.get(
    '/workloads/:cluster/:namespace/:name/attempts/:attempt/gates/:nodeId',
    read(async (req, caller, res) => {
      limiter.acquire(caller.credentials, res);
      const context = as(caller);
      const { nodeId } = req.params;
      const ref = parseAttemptParams(req);
      const { snapshot, files } = await readRunFiles(context, ref);
      const found = snapshot.gates().find(({ gate }) => gate.nodeId === nodeId);
      const { gateHistory, phase, pipeline } = await getWorkload(context, ref);
      const gate = gateHistory.find(view => view.nodeId === nodeId);
      if (!found || !gate)
        throw new NotFoundError(
          `The attempt ${ref.attempt} of ${ref.name} has no gate ${nodeId}`,
        );
      const dossier = await files.loadDossier(found.trusted ?? found.gate);
      const request = await files.getRequestContent();
      const isEnded = isFinalPhase(phase);
      const mayContinue =
        !isEnded &&
        findCurrentAction(
          dossier.actionRecords?.filter(item => !item.otherGate) ?? [],
        )?.state === 'waiting' &&
        (await mayContinueActions(context, snapshot.resource, found));
      const objected = await listObjections(
        context,
        { ...ref, pipeline: pipeline.name },
        dossier,
      );
      const shown = await readGateContext(context, snapshot, dossier.gate);
      return {
        gate,
        ...toDossierContent(dossier, objected, { isEnded }, request),
        ...(shown && {
          context: shown,
          questions: shown.suspend?.questions ?? [],
        }),
        ...(mayContinue && { mayContinue }),
      } satisfies GateDossier;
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
          const request = { ...body, idempotencyKey };
          const decision = await decideGate(as(caller), gate, request);
          // The decision is already recorded. Without the mark, a rule's form counts it as given
          // from the list.
          if (body.onPage && body.decision === 'approve')
            await services.gateEvaluations
              .markApprovedInUi(decision)
              .catch(() => {});
          return toDecisionView(decision);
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

function toDossierContent(
  dossier: Dossier,
  objections: ReadonlyArray<Objection | undefined>,
  run: { isEnded: boolean },
  request: RequestContent | undefined,
): Omit<GateDossier, 'gate'> {
  const { proposal, actions } = dossier;
  const {
    summary,
    confidence,
    confidenceBasis,
    incomplete,
    questions = [],
  } = proposal ?? {};
  const required = new Set(request?.requiredActions);
  const originWarnings = request ? listOriginWarnings(request) : [];
  const warnings =
    originWarnings.length > 0
      ? [...(dossier.warnings ?? []), ...originWarnings]
      : dossier.warnings;
  return {
    isReadable: proposal !== undefined,
    ...(summary !== undefined && { summary }),
    ...(confidence !== undefined && { confidence }),
    ...(confidenceBasis && { confidenceBasis }),
    ...(incomplete && { incomplete }),
    ...(warnings && { warnings: [...warnings] }),
    questions,
    actions: actions.map(
      ({ proposed, verdict, reason, before, effective }, index) => ({
        proposed,
        ...toBackendActionView(proposed, index, dossier, run),
        ...(required.has(proposed.id) && { isRequired: true }),
        ...(verdict && { verdict }),
        ...(reason && { reason }),
        ...(before && { before }),
        ...(objections[index] && { objection: objections[index] }),
        ...(effective && { runs: effective }),
      }),
    ),
  };
}

function toBackendActionView(
  action: ProposedAction,
  index: number,
  { descriptors = {}, actionRecords = [], otherGates = [] }: Dossier,
  run: { isEnded: boolean },
): { portal?: PortalAction } {
  const descriptor = findActionDescriptor(action, descriptors);
  if (!descriptor) return {};
  const item = actionRecords.find(entry => entry.action.id === action.id);
  const sharingGates = otherGates.filter(({ indexes }) => indexes.has(index));
  return {
    portal: {
      title: descriptor.title,
      ...(descriptor.template && { template: descriptor.template }),
      ...(descriptor.readsUser && { readsUser: true }),
      ...(sharingGates.length > 0 && {
        otherGates: sharingGates.map(entry => entry.name),
      }),
      ...(item && { result: toPortalResult(item, run) }),
      ...(item?.isEarly && item.state !== 'notDone' && { isEarly: true }),
    },
  };
}
