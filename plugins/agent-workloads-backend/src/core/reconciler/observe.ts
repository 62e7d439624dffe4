import { isDeepStrictEqual } from 'node:util';
import {
  ANNOTATIONS,
  ARCHIVE_FINALIZER,
  type GateTerms,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readPipelineApproval } from '../domain/pipeline/floor';
import {
  computeEffectiveTerms,
  type TermsOptions,
} from '../domain/workload/gates/terms';
import { preflight } from '../domain/workload/launch/preflight';
import { getCurrentAttempt, getOriginalAttempt } from '../domain/run/attempts';
import type { Run } from '../domain/run/Run';
import { createWorkloadSeals } from '../domain/workload/seals/WorkloadSeals';
import type { ObservedWorkload } from '../domain/workload/observed';
import {
  areSpecsEquivalent,
  applySpecDefaults,
  applyRunChanges,
} from '../domain/workload/spec';
import { getErrorMessage } from '../domain/text';
import { repeatValues } from '../domain/workload/launch/repeatValues';
import { deriveLineage } from '../domain/workload/lineage';
import { getConnection } from '../kube/namespaces/getConnection';
import { readAttemptHistory } from '../storage/history/readAttemptHistory';
import { findEarlierValues } from './findEarlierValues';
import {
  listStartProblems,
  withStartProblems,
} from '../domain/workload/stepCause';
import { computeStage } from '../domain/workload/stage';
import {
  getStopIntent,
  checkStoppedBeforeStart,
} from '../domain/workload/stop';
import {
  createTemplateLookup,
  describeUnreadableTemplates,
  findEnvironment,
  findWorkloadTemplate,
} from '../kube/templates';
import type { ObjectRef } from '../kube/ClusterStore';
import { checkResults } from './checkResults';
import {
  findUnrecordedAttempt,
  findRun,
  listOwnedWorkflows,
  readRun,
  findRetriedAttempt,
} from './findRun';
import { observeGates } from './observeGates';
import type { ReconcilerPorts } from './ports';
import {
  listFailedWorkflowUids,
  readGateRecords,
  readPauses,
  type ArchiveReader,
} from './readArchive';
import { CATALOG_UNAVAILABLE, resolveTarget } from './resolveTarget';
import { applyEmergencyStops } from '../domain/workload/emergencyStops';
import { toStopTarget } from '../domain/workload/storedStops';
import { classifyGates } from '../domain/workload/gates/classifyGates';
import { openRunFiles } from './runContext';
import { findExternalRun } from './findExternalRun';
import { computeGateTerms } from '../domain/workload/gates/gateTerms';
import { selectTrackedGates } from '../domain/gate/gateWindow';
import { getRunKind, getArchivedKind } from '../domain/run/runKind';
import { findRetrier, withInheritedGates } from './observeRetry';
import { wasStartedByOperator } from './wasStartedByOperator';
import { readSuspension } from '../domain/run/start/suspension';

const START_RETRY_MS = 30_000;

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
): Promise<ObservedWorkload | undefined> {
  const { store, settings } = ports;
  const workload = store.workloads.get(key);
  if (!workload) return undefined;
  const seals = createWorkloadSeals(ports.sealer, store.clusterUid, workload);
  const sealedRequests = seals.readRequests(workload.status);
  const { requests } = sealedRequests;
  const connection = getConnection(store, key.namespace);
  const external = await findExternalRun(store, workload, seals);
  const retried = external
    ? undefined
    : findRetriedAttempt(store, workload, seals);
  const attempt =
    external?.attempt ??
    retried ??
    findUnrecordedAttempt(store, workload, seals) ??
    getCurrentAttempt(
      workload,
      requests.map(request => request.attempt),
    );
  const original =
    retried || attempt === workload.status?.attempt
      ? getOriginalAttempt(workload.status)
      : attempt;
  const request = requests.find(candidate => candidate.attempt === original);
  const stop = getStopIntent(workload, attempt, sealedRequests.stopRequest);
  const found =
    external ?? (await findRun(store, workload, seals, { attempt, original }));
  // A deleted workload can outlast its Workflow in the cache. The archive already says how it ended.
  if (
    !found.workflow &&
    workload.metadata.deletionTimestamp &&
    (await store.readWorkload(key))?.metadata.uid !== workload.metadata.uid
  )
    return undefined;
  const { start } = found;
  const { attempt: _attempt, shutdown, ...currentSpec } = workload.spec;
  const edited = applyRunChanges(currentSpec, request?.changes);
  const spec = applySpecDefaults({ ...(start?.spec ?? edited), shutdown });
  const started = { ...workload, spec };
  const template = findWorkloadTemplate(store, workload);
  const hasLostWorkflow =
    !found.workflow &&
    workload.status?.attempt === attempt &&
    workload.status.argoWorkflow;
  const archived =
    hasLostWorkflow && (await archive.get({ ...seals.scope, attempt }));
  const kind = archived
    ? getArchivedKind(archived)
    : getRunKind(workload, { ...found, connection });
  const { pauses, hasChanged = false } =
    found.workflow && kind.usesConnection
      ? await readPauses(ports, archive, found.workflow, {
          workload,
          seals,
          attempt,
          connection,
        })
      : {};
  const environment = findEnvironment(store, key.namespace);
  const run =
    found.workflow &&
    readRun(found.workflow, started, template, {
      kind,
      connection,
      environment: environment?.data,
      attempt: external?.attempt,
      pauses,
    });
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
    nameTaken: found.nameTaken,
    gates: kind.enforcesLimits
      ? gates
      : selectTrackedGates(
          // A disconnected or read-only namespace has no approvers, so no further gate opens.
          gates.filter(
            ({ state }) =>
              (connection && !connection.readOnly) || state !== 'opening',
          ),
          (node, open) =>
            computeGateTerms(
              {
                terms: rules.terms,
                spec,
                settings,
                connection,
                run,
                lookup,
                lineage,
              },
              node,
              open,
            ),
        ),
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

/** The archive remembers why steps can't start, so that this outlasts their end, a restart and an older CRD. */
async function recallStartProblems(
  archive: ArchiveReader,
  observed: ObservedWorkload,
): Promise<ObservedWorkload> {
  const { run, stage, stop, seals, attempt } = observed;
  if (!run || run.nodesProblem || stage === 'ended') return observed;
  // A run must stop even while the database is unavailable.
  const record = await archive
    .get({ ...seals.scope, attempt })
    .catch(() => undefined);
  if (!record) return observed;
  const graph = withStartProblems(run.graph, record.nodes, {
    includesPending: stage !== 'running' || stop !== undefined,
  });
  const [now, before] = [graph, record.nodes].map(listStartProblems);
  const archiveIsBehind =
    observed.archiveIsBehind || !isDeepStrictEqual(now, before);
  return { ...observed, run: { ...run, graph }, archiveIsBehind };
}

function toTermsOptions({
  spec,
  template,
  settings,
  requester,
  lineage,
  kind,
  connection,
}: Pick<
  ObservedWorkload,
  | 'spec'
  | 'template'
  | 'settings'
  | 'requester'
  | 'lineage'
  | 'kind'
  | 'connection'
>): TermsOptions {
  return {
    spec,
    pipelineFloor: readPipelineApproval(template).floor,
    settings,
    connection: kind.usesConnection ? connection : undefined,
    requester: requester.kind === 'known' ? requester.by : undefined,
    hasUnknownAuthor: lineage?.hasUnknownAuthor,
  };
}

/** Finds what keeps a new attempt from starting, and resolves its target if nothing else does. */
async function checkStart(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
): Promise<Partial<ObservedWorkload>> {
  const { stop, attempt, template, environment, now, seals } = observed;
  const history = readAttemptHistory(
    { store: ports.store, stored: observed.workload, seals },
    attempt > 1 ? await ports.history.listAttempts(seals.scope) : [],
  );
  const last = await findEarlierValues(ports, observed, history);
  const repeated = repeatValues(last, observed);
  const { spec } = repeated;
  const workload = { ...observed.workload, spec };
  const readProblem = describeUnreadableTemplates(
    ports.store,
    workload.metadata.namespace,
    spec.orchestration.workflowTemplateRef,
  );
  // The backend checked the owner when it sealed the request. The Namespace may have got another one since.
  const keepsOwner =
    observed.requester.kind === 'known' &&
    observed.connection?.pattern !== undefined;
  const problems = [
    ...checkStoppedBeforeStart(stop, attempt, observed.stops),
    ...preflight({ ...observed, workload, readProblem }).filter(
      ({ code }) => code !== 'OwnerNotAllowed' || !keepsOwner,
    ),
    ...repeated.problems,
  ];
  const recheckStartAt = new Date(now.getTime() + START_RETRY_MS);
  // A cache that recovers reports no change if its templates are the same.
  if (readProblem) return { problems, recheckStartAt };
  if (problems.length > 0 || workload.metadata.deletionTimestamp)
    return { problems };
  const lineage =
    attempt > 1
      ? deriveLineage({ ...repeated, attempt }, history)
      : history.scheduled;
  const start = {
    lineage,
    repeatedValues: repeated.values,
    ...computeEffectiveTerms(toTermsOptions({ ...observed, lineage })),
  };
  const { kind, requester } = observed;
  if (kind.usesConnection && requester.kind === 'known')
    return ports.lookUpCreator(requester.by).then(
      creator => ({ ...start, creator }),
      error => ({
        problems: [
          {
            code: CATALOG_UNAVAILABLE,
            field: 'metadata.annotations',
            message: getErrorMessage(error),
          },
        ],
        recheckStartAt,
      }),
    );
  const resolved = await resolveTarget(ports.targets, {
    ...toTermsOptions({ ...observed, spec, lineage }),
    template,
    environment,
  });
  return resolved?.problems.length
    ? { ...resolved, recheckStartAt }
    : { ...start, ...resolved };
}

/** Reads the state that is not cached: the archive, step files and pod events. */
async function gatherExternalState(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  signal: AbortSignal,
): Promise<Partial<ObservedWorkload>> {
  const { store, history } = ports;
  const { run, stage, seals, attempt } = observed;
  return {
    ...(stage === 'ended' &&
      run &&
      observed.kind.isLaunched &&
      !run.ended && { retried: await isRunning(store, run) }),
    ...(stage === 'new' && {
      continues: await listFailedWorkflowUids(history, seals, attempt),
      ...(await checkStart(ports, observed)),
    }),
    ...(run?.request &&
      !ports.cachedEvidence &&
      stage !== 'ended' && {
        isRequestLost: await openRunFiles(ports, {
          observed,
          run,
          signal,
        }).isRequestLost(),
      }),
    gates: await observeGates(ports, observed, signal),
    ...(await ports.pendingPods.explain(ports, observed, signal)),
    resultProblems: await checkResults(ports, observed, signal),
  };
}

/** Reads the Workflow from the API server, because the cache can be older than the status. */
async function isRunning(
  store: ReconcilerPorts['store'],
  { namespace, name, uid, attempt }: Run,
): Promise<boolean> {
  const live = await store.readWorkflow({ namespace, name });
  return (
    live?.metadata.uid === uid &&
    (readSuspension(live)?.attempt ?? attempt) === attempt &&
    !live.metadata.deletionTimestamp &&
    !live.status?.finishedAt
  );
}
