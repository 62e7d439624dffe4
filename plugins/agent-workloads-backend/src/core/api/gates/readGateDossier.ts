import { NotFoundError } from '@backstage/errors';
import {
  isFinalPhase,
  type GateDossier,
  type Objection,
  type PortalAction,
  type ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findActionDescriptor } from '../../domain/actions/actionDescriptors';
import {
  findCurrentAction,
  toPortalResult,
} from '../../domain/actions/actionRecords';
import type { Dossier } from '../../domain/gate/dossier';
import type { RequestContent } from '../../domain/contract/requestContent';
import { listOriginWarnings } from '../../domain/contract/requiredActions';
import { findKnownConnection } from '../../kube/namespaces/getConnection';
import {
  type AttemptRef,
  type ReadContext,
  readRunFiles,
} from '../artifacts/readArtifacts';
import { readGateContext } from '../artifacts/readGateContext';
import type { GateRun } from '../views/getWaitingGates';
import { getWorkload } from '../views/getWorkload';
import { mayContinueActions } from './continueActions';
import { listObjections } from './listObjections';
import { type AttemptSnapshot } from '../read/AttemptReader';
import { type RunFiles } from '../../storage/runFiles/RunFiles';
import { listNewerRuns } from './listNewerRuns';
import { listPreviousAttempts } from './listPreviousAttempts';
import { listReplacedDefaults } from './listReplacedDefaults';
import { listRoutineDefaults } from './listRoutineDefaults';
import { listRuleParameters } from '../../domain/rules/approval/listRuleParameters';
import type { GateServices } from './services';

/** What an approver sees of a gate. Throws unless the caller may read the run's artifacts. */
export async function readGateDossier(
  context: ReadContext<GateServices>,
  { nodeId, ...ref }: AttemptRef & { nodeId: string },
): Promise<GateDossier> {
  const run = await readRunFiles(context, ref);
  const workload = await getWorkload(context, ref);
  return buildGateDossier(context, { ...run, workload }, { ...ref, nodeId });
}

/** Like `readGateDossier`, for a run that the request has already read. */
export async function buildGateDossier(
  context: ReadContext<GateServices>,
  run: { snapshot: AttemptSnapshot; files: RunFiles; workload: GateRun },
  { nodeId, ...ref }: AttemptRef & { nodeId: string },
  options?: { skipFiles: boolean; isSummary: boolean },
): Promise<GateDossier> {
  const { snapshot, files } = run;
  const { gateHistory, phase, pipeline } = run.workload;
  const found = snapshot.gates().find(({ gate }) => gate.nodeId === nodeId);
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
  const shown = await readGateContext(context, snapshot, dossier.gate, options);
  const isWaiting = gate.state === 'Waiting';
  const otherRuns =
    shown &&
    isWaiting &&
    (await listNewerRuns(context, snapshot, found.gate, {
      isQuick: options?.skipFiles,
      isSummary: options?.isSummary,
    }));
  const connection = findKnownConnection(context.clusters, ref);
  const ruleParameters = listRuleParameters([found.gate], connection);
  // Only today's defaults are known, and they say nothing about an earlier decision.
  const replacedDefaults =
    shown && isWaiting ? await listReplacedDefaults(context, snapshot) : [];
  const previousAttempts = isWaiting
    ? await listPreviousAttempts(context, snapshot, {
        withDetails: !options?.skipFiles,
      })
    : [];
  const routineDefaults = isWaiting
    ? listRoutineDefaults(snapshot, found.gate, connection, previousAttempts)
    : [];
  return {
    gate,
    ...toDossierContent(dossier, objected, { isEnded }, request),
    ...(shown && {
      context: {
        ...shown,
        ...otherRuns,
        ...(ruleParameters.length > 0 && { ruleParameters }),
        ...(replacedDefaults.length > 0 && { replacedDefaults }),
        ...(routineDefaults.length > 0 && { routineDefaults }),
      },
      questions: shown.suspend?.questions ?? [],
    }),
    ...(previousAttempts.length > 0 && { previousAttempts }),
    ...(mayContinue && { mayContinue }),
  };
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
