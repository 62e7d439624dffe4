import {
  ANNOTATIONS,
  ARCHIVE_FINALIZER,
  type GateTerms,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeEffectiveTerms } from '../domain/workload/gates/terms';
import { createWorkloadSeals } from '../domain/workload/seals/WorkloadSeals';
import type { ObservedWorkload } from '../domain/workload/observed';
import {
  areSpecsEquivalent,
  applySpecDefaults,
  applyRunChanges,
} from '../domain/workload/spec';
import { getConnection } from '../kube/namespaces/getConnection';
import { getWorkflowNames } from '../domain/run/workflowNames';
import { computeStage } from '../domain/workload/stage';
import { createTemplateLookup, findWorkloadTemplate } from '../kube/templates';
import type { ObjectRef } from '../kube/ClusterStore';
import { listOwnedWorkflows } from './findRun';
import type { ReconcilerPorts } from './ports';
import { readGateRecords, type ArchiveReader } from './readArchive';
import { applyEmergencyStops } from '../domain/workload/emergencyStops';
import { toStopTarget } from '../domain/workload/storedStops';
import { classifyGates } from '../domain/workload/gates/classifyGates';
import { computeGateTerms } from '../domain/workload/gates/gateTerms';
import { selectTrackedGates } from '../domain/gate/gateWindow';
import { findRetrier, withInheritedGates } from './observeRetry';
import { wasStartedByOperator } from './wasStartedByOperator';
import { findAttempt } from './findAttempt';
import { observeRun } from './observeRun';
import { toTermsOptions } from './checkStart';
import {
  recallStartProblems,
  gatherExternalState,
} from './gatherExternalState';

/** Applies to a run without valid sealed terms. Otherwise someone could break the seal to get different terms. */
const NO_APPROVER_TERMS: Partial<GateTerms> = {
  mode: 'Manual',
  approvers: [],
  allowSelfApproval: false,
  onTimeout: 'Reject',
};

/**
 * Reads the caches, the clock, the archive and the steps' files, and writes nothing. Reads from the API server only where
 * a cache miss would end a workload.
 */
export async function observe(
  ports: ReconcilerPorts,
  key: ObjectRef,
  signal: AbortSignal,
  archive: ArchiveReader = ports.history,
  wantedAttempt?: number,
): Promise<ObservedWorkload | undefined> {
  const { store, settings } = ports;
  const workload = store.workloads.get(key);
  if (!workload) return undefined;
  const seals = createWorkloadSeals(ports.sealer, store.clusterUid, workload);
  const sealedRequests = seals.readRequests(workload.status);
  const { requests } = sealedRequests;
  const connection = getConnection(store, key.namespace);
  const current = await findAttempt(
    store,
    workload,
    seals,
    sealedRequests,
    wantedAttempt,
  );
  if (!current) return undefined;
  const { attempt, original, request, stop, external, found } = current;
  const { start } = found;
  const { attempt: _attempt, shutdown, ...currentSpec } = workload.spec;
  const edited = applyRunChanges(currentSpec, request?.changes);
  const spec = applySpecDefaults({ ...(start?.spec ?? edited), shutdown });
  const started = { ...workload, spec };
  const template = findWorkloadTemplate(store, workload);
  const { kind, pauses, hasChanged, environment, run } = await observeRun(
    ports,
    archive,
    { ...current, workload, seals, spec, template, connection },
  );
  // Nothing is sealed into an external run. Each of its gates takes its terms from the config when it opens.
  const isOwnRun = run !== undefined && kind.isLaunched;
  const requester = seals.getRequester(started, attempt, sealedRequests, start);
  const lineage = seals.getLineage(started, { attempt, original }, start);
  const rules = computeEffectiveTerms({
    ...toTermsOptions({
      spec,
      template,
      settings,
      requester,
      lineage,
      kind,
      connection,
    }),
    target: start?.target,
  });
  const stage = computeStage({ workload, attempt, run });
  const records = await readGateRecords(archive, workload, seals, {
    attempt,
    run,
    kind,
  });
  const classified = classifyGates({
    records: records.gates,
    run,
    attempt,
    seals,
  });
  const isFollowed = run && !kind.isLaunched && stage !== 'ended';
  const gates = isFollowed
    ? await withInheritedGates(ports, { workload, run, attempt }, classified)
    : classified;
  const lookup = createTemplateLookup(store, key.namespace);
  const annotations = environment?.metadata.annotations;
  const stops = await ports.stops.getCached(toStopTarget(store.name, started));
  const observed = applyEmergencyStops({
    now: ports.clock.now(),
    cluster: store.name,
    seals,
    settings,
    workload,
    kind,
    spec,
    // Without a valid seal, the spec that the run started with is unknown.
    specChanged: isOwnRun && !(start && areSpecsEquivalent(start.spec, edited)),
    requester,
    lineage,
    requests,
    attempt,
    feedback: request?.feedback,
    stop,
    stops,
    template,
    environment: environment?.data,
    connection,
    lostReason: external?.lostReason,
    isRepair:
      isFollowed &&
      stops.periods.some(
        ({ releasedAt }) => !releasedAt || releasedAt > run.createdAt,
      ) &&
      (await wasStartedByOperator(ports.repairs, {
        ...seals.scope,
        ...found,
        attempt,
      })),
    retriedBy:
      isFollowed && found.workflow
        ? await findRetrier(ports, workload, found.workflow, attempt)
        : undefined,
    ...(annotations?.[ANNOTATIONS.removing] && {
      removedBy: annotations[ANNOTATIONS.removedBy],
    }),
    lookup,
    ...rules,
    ...(start && {
      terms: start.terms,
      target: start.target,
      suspension: start.suspension,
    }),
    ...(isOwnRun &&
      !start && { terms: { ...rules.terms, ...NO_APPROVER_TERMS } }),
    stage,
    problems: [],
    run,
    workflowName:
      seals.readWorkflowName(workload, attempt) ??
      getWorkflowNames(workload, attempt).plain,
    takenName: found.takenName,
    gates: kind.enforcesLimits
      ? gates
      : selectConnectedGates(gates, {
          terms: rules.terms,
          spec,
          settings,
          connection,
          run,
          lookup,
          lineage,
        }),
    archivedGates: records.archived,
    archiveIsBehind: records.archiveIsBehind || hasChanged,
    pauses,
    heldWorkflows: listOwnedWorkflows(store, workload).filter(({ metadata }) =>
      metadata.finalizers?.includes(ARCHIVE_FINALIZER),
    ),
    tampered: [
      ...sealedRequests.tampered,
      ...records.restored,
      ...(requester.kind === 'forged' ? [requester.message] : []),
      ...(isOwnRun && !start
        ? [`what Workflow ${run.name} started with has no valid seal`]
        : []),
    ],
  });
  const gathered = await gatherExternalState(ports, observed, signal);
  return recallStartProblems(archive, { ...observed, ...gathered });
}

/** The gates of a connected run that the status has room for. */
function selectConnectedGates(
  gates: ObservedWorkload['gates'],
  context: Parameters<typeof computeGateTerms>[0],
): ObservedWorkload['gates'] {
  const { connection } = context;
  return selectTrackedGates(
    // A disconnected or read-only namespace has no approvers, so no further gate opens.
    gates.filter(
      ({ state }) =>
        (connection && !connection.readOnly) || state !== 'opening',
    ),
    (node, open) => computeGateTerms(context, node, open),
  );
}
