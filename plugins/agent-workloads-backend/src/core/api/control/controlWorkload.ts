import { ConflictError, InputError, NotFoundError } from '@backstage/errors';
import {
  agentWorkloadReadPermission,
  isRequestId,
  type AgentWorkloadStatus,
  type RequestResult,
  type RunAgainRequest,
  type RunRequest,
  type StopRequest,
  type StopRunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../../domain/digest';
import {
  getNextAttemptSpec,
  evaluateRunAgain,
  evaluateStopRequest,
  type AttemptRequestOutcome,
} from '../../domain/workload/runAgain';
import { getTargetParameter, getTargetRef } from '../../domain/pipeline/target';
import { computeSpecDigest, applyRunChanges } from '../../domain/workload/spec';
import { getStopIntent } from '../../domain/workload/stop';
import { requireNamespace } from '../../kube/namespaces/requireNamespace';
import { findWorkloadTemplate } from '../../kube/templates';
import { stopWorkflow } from '../../kube/stopWorkflow';
import { assertNotReplaced } from '../read/withReplacement';
import { isOutsideEnvironment } from '../read/getAttemptMask';
import { keepHiddenValues } from '../masking/maskParameters';
import type { WorkloadRef } from '../permissions/resource';
import { assertPerson, type CallerWith } from '../callers/CallerResolver';
import { assertNoProblems, validateRunStart } from '../launch/validateRunStart';
import { describeMissingPipeline } from '../read/describeMissingPipeline';
import type { LiveWorkload } from '../read/LiveWorkloads';
import { describeParameterChange, computeNextValues } from '../read/nextValues';
import {
  CONTROL_PERMISSIONS,
  getWorkflowOperation,
  CONTROL_VERBS,
  listRequiredPermissions,
} from './buildRunControls';
import { toArchivedResource } from '../read/WorkloadSnapshot';
import type { AttemptRecord } from '../../storage/history/History';
import { assertAdmitted } from '../../admission/admission';
import { toStopTarget } from '../../domain/workload/storedStops';
import { retryOnConflict } from '../../runtime/retryOnConflict';
import type {
  CallContext,
  CoreServices,
} from '../../wiring/createCoreServices';
import { getOriginalAttempt } from '../../domain/run/attempts';

/** The reconciler writes the status often. More conflicts in a row have another cause. */
const MAX_CONFLICT_ATTEMPTS = 6;

type ControlOperation = keyof typeof CONTROL_PERMISSIONS;

/** A user, the operation that they request, and their permissions on workloads. */
interface ControlCaller extends CallerWith<'readable' | ControlOperation> {
  by: string;
  action: ControlOperation;
}

/** The outcome of a request, and the status that records it. */
interface StatusUpdate {
  answer: AttemptRequestOutcome;
  status: AgentWorkloadStatus;
  message: string;
  /**
   * Stops the current run immediately. If that fails, the reconciler stops it shortly after.
   */
  end?: StopRequest;
}

export async function runWorkloadAgain(
  context: CallContext,
  ref: WorkloadRef,
  request: RunAgainRequest,
): Promise<RequestResult> {
  const caller = await resolveCaller(context, 'runAgain');
  const read = () => readForNextAttempt(context, ref, caller);
  return updateStatus(read, async found => {
    const { stored, requests } = found;
    const answer = evaluateRunAgain(
      stored,
      requests,
      request.attempt,
      found.retry,
    );
    const status = { ...stored.status };
    if (answer.kind !== 'record')
      return { answer, status, message: answer.message };
    assertPermitted(found, caller, answer);
    const { next, notes } = await buildRunRequest(context, found, request, {
      by: caller.by,
      attempt: answer.attempt,
    });
    const message = ['The next attempt starts in a moment', ...notes].join(
      '. ',
    );
    const current = requests.filter(
      item => item.attempt === getOriginalAttempt(status),
    );
    status.runRequests = [...current, next];
    if (!answer.endsCurrent) return { answer, status, message };
    status.stopRequest = buildStopRequest(context, found, caller, {
      attempt: request.attempt,
      strategy: 'Stop',
    });
    return { answer, status, message, end: status.stopRequest };
  });
}

/**
 * Also stops the Workflow directly, so that an in-flight approval fails on its stale resource
 * version.
 */
export async function stopWorkload(
  context: CallContext,
  ref: WorkloadRef,
  request: StopRunRequest,
): Promise<RequestResult> {
  const caller = await resolveCaller(context, 'stop');
  return updateStatus(
    () => readAuthorized(context, ref, caller),
    async found => prepareStop(context, found, caller, request),
  );
}

/**
 * Stops the workload of a request. `service` is set if that service made the request. A person must be its requester,
 * or have the permission to stop it. Returns who stopped it, or undefined if nobody did so in time.
 */
export async function withdrawWorkload(
  context: CallContext,
  ref: WorkloadRef,
  service?: string,
): Promise<string | undefined> {
  const { callers, liveWorkloads } = context;
  const caller = await callers.resolve(context.credentials, {
    readable: agentWorkloadReadPermission,
    stop: CONTROL_PERMISSIONS.stop,
  });
  const by =
    service ??
    assertPerson(caller, 'Sign in to withdraw a request').userEntityRef;
  let stoppedBy: string | undefined;
  const { changed } = await updateStatus(
    () => liveWorkloads.readUncached(ref, caller),
    async found => {
      const { resource, stopRequest } = found;
      const isOwn = service !== undefined || resource.requester === by;
      if (!isOwn) caller.stop.assertAllowed(resource, 'withdraw this request');
      stoppedBy = stopRequest?.by;
      const request = { attempt: 1, strategy: 'Stop' } as const;
      return prepareStop(context, found, { by }, request);
    },
  );
  return changed ? by : stoppedBy;
}

function prepareStop(
  services: CoreServices,
  found: LiveWorkload,
  caller: Pick<ControlCaller, 'by'>,
  { attempt: expectedAttempt, strategy }: StopRunRequest,
): StatusUpdate {
  const { stored, requests } = found;
  const answer = evaluateStopRequest(stored, requests, {
    expectedAttempt,
    strategy,
    stop: getStopIntent(stored, expectedAttempt, found.stopRequest),
  });
  const stopRequest = buildStopRequest(services, found, caller, {
    attempt: expectedAttempt,
    strategy,
  });
  return {
    answer,
    status: { ...stored.status, stopRequest },
    message: `Attempt ${expectedAttempt} ends in a moment`,
    end: stopRequest,
  };
}

export async function deleteWorkload(
  context: CallContext,
  ref: WorkloadRef,
  uid: string,
): Promise<RequestResult> {
  const caller = await resolveCaller(context, 'delete');
  let found: LiveWorkload;
  try {
    found = await readAuthorized(context, ref, caller);
  } catch (error) {
    // A client that deletes a workload to use its name again needn't know whether the cleanup came first.
    const record = await readArchivedOrRethrow(
      context,
      { ...ref, uid },
      caller,
      error,
    );
    const isFreed =
      caller.delete.includes(toArchivedResource(record)) &&
      (await context.launchKeys.delete(record.clusterUid, uid));
    if (!isFreed) throw error;
    return {
      changed: true,
      message: `The name ${ref.name} is free again. The run's attempts and files stay in History`,
    };
  }
  const { store, stored } = found;
  if (stored.metadata.uid !== uid)
    return unchangedResult(
      `The run was already deleted. Another one has the name ${ref.name} now, and it was not deleted`,
    );
  if (stored.metadata.deletionTimestamp)
    return unchangedResult('The run is already being deleted');
  await store.deleteWorkload(ref, uid);
  // Distinguishes this from a cleanup, which leaves the answer of a finished request unchanged.
  if (isRequestId(ref.name))
    await revokeApprovals(context, [{ ...ref, uid }], caller.by);
  const message =
    'The run is being deleted. Its attempts and files stay in History';
  return { changed: true, message };
}

/** From now on, these requests answer as if somebody had deleted their workloads. */
export async function revokeApprovals(
  { clock, execution, revocations }: CoreServices,
  workloads: ReadonlyArray<Record<'cluster' | 'name' | 'uid', string>>,
  by: string,
): Promise<void> {
  const at = clock.now().toISOString();
  try {
    // The copy comes first, because a call that is repeated after a crash skips what the database has.
    for (const cluster of new Set(workloads.map(each => each.cluster))) {
      const own = workloads.filter(each => each.cluster === cluster);
      await revocations.add(
        cluster,
        own.map(({ uid }) => uid),
        by,
      );
    }
  } finally {
    for (const { name, uid } of workloads)
      await execution.requests.recordDeletion(name, uid, by, at);
  }
}

/** Returns a function that reads the workload from the cluster, if the caller may run it again. */
export async function authorizeRunAgain(
  context: CallContext,
  ref: WorkloadRef,
): Promise<{ by: string; read(): Promise<LiveWorkload> }> {
  const caller = await resolveCaller(context, 'runAgain');
  return {
    by: caller.by,
    read: () => readForNextAttempt(context, ref, caller),
  };
}

function readForNextAttempt(
  context: CallContext,
  ref: WorkloadRef,
  caller: ControlCaller,
): Promise<LiveWorkload> {
  return readAuthorized(context, ref, caller).catch(async error => {
    const { spec } = await readArchivedOrRethrow(context, ref, caller, error);
    const advice = spec.orchestration.workflowRef
      ? 'Submit it again in Argo'
      : 'Select "Edit and run again" on its page, which launches a new run';
    throw new NotFoundError(
      `The run ${ref.name} is only in History, so it can't have another attempt. ${advice}`,
    );
  });
}

/** Resolves the user and their permissions. */
async function resolveCaller(
  context: CallContext,
  action: ControlOperation,
): Promise<ControlCaller> {
  const caller = await context.callers.resolve(
    context.credentials,
    {
      readable: agentWorkloadReadPermission,
      ...CONTROL_PERMISSIONS,
    },
    { fresh: true },
  );
  const { userEntityRef: by } = assertPerson(
    caller,
    'Only users, or services acting for a user, can do this. Change the resource in the cluster instead',
  );
  return { ...caller, by, action };
}

async function readAuthorized(
  services: CoreServices,
  ref: WorkloadRef,
  caller: ControlCaller,
): Promise<LiveWorkload> {
  const found = await services.liveWorkloads.readUncached(ref, caller);
  assertPermitted(found, caller);
  const operation = getWorkflowOperation(found, caller.action);
  requireNamespace(found.store, ref.namespace, 'write', { operation });
  return found;
}

/** Returns the ended run if `error` says that the cluster doesn't have it, and the caller may read it in the archive. */
async function readArchivedOrRethrow(
  { history, liveWorkloads }: CoreServices,
  ref: WorkloadRef,
  { readable }: ControlCaller,
  error: unknown,
): Promise<AttemptRecord> {
  const record =
    error instanceof NotFoundError && liveWorkloads.hasCluster(ref.cluster)
      ? await history.findByName(ref)
      : undefined;
  if (record?.ended && readable.includes(toArchivedResource(record)))
    return record;
  throw error;
}

/**
 * Records a sealed request in the status, because a GitOps tool would revert a change to the spec. The reconciler does
 * the rest. Writes only to the version that was checked. After a conflict, checks again.
 */
async function updateStatus(
  read: () => Promise<LiveWorkload>,
  prepare: (found: LiveWorkload) => Promise<StatusUpdate>,
): Promise<RequestResult> {
  return retryOnConflict(MAX_CONFLICT_ATTEMPTS, async () => {
    const found = await read();
    const { answer, status, message, end } = await prepare(found);
    if (answer.kind === 'settled')
      return async () => unchangedResult(answer.message);
    if (answer.kind === 'refused') throw new ConflictError(answer.message);
    return async () => {
      await found.store.replaceStatus(found.stored, status);
      const run = found.stored.status?.argoWorkflow;
      if (run && end)
        await stopWorkflow(
          found.store,
          run,
          end.strategy,
          new Date(end.at),
        ).catch(() => {});
      return { changed: true, message };
    };
  });
}

function buildStopRequest(
  services: CoreServices,
  { seals }: LiveWorkload,
  { by }: Pick<ControlCaller, 'by'>,
  stop: StopRunRequest,
): StopRequest {
  const at = services.clock.now().toISOString();
  return seals.sealStopRequest({ ...stop, by, at });
}

/** Checks the spec of the next attempt, and seals the request for it. */
async function buildRunRequest(
  context: CallContext,
  live: LiveWorkload,
  request: RunAgainRequest,
  { by, attempt }: { by: string; attempt: number },
): Promise<{ next: RunRequest; notes: string[] }> {
  const { store, stored, requests, seals, target } = live;
  const { namespace, name } = stored.metadata;
  requireNamespace(store, namespace, 'launch');
  await assertNotReplaced(context, stored);
  const missing = describeMissingPipeline({ store, stored });
  if (missing) throw new InputError(missing);
  const nextSpec = getNextAttemptSpec(stored, requests);
  if (computeSpecDigest(nextSpec) !== request.specDigest)
    throw new ConflictError(
      "The run's settings have changed since you loaded it. Reload the page and review what would run",
    );
  const template = findWorkloadTemplate(store, stored);
  const requested = isOutsideEnvironment(store, namespace)
    ? keepHidden(request.changes, nextSpec)
    : keepTarget(request.changes, nextSpec, getTargetParameter(template));
  const spec = applyRunChanges(nextSpec, requested);
  const records = await context.history.listAttempts(seals.scope);
  const repeated = computeNextValues(live, records, spec);
  const workload = { metadata: { namespace, name }, spec: repeated.spec };
  await assertAdmitted(context.admit, {
    operation: 'runAgain',
    target: toStopTarget(store.name, workload),
  });
  const previousTarget = target?.();
  if (
    previousTarget &&
    getTargetRef(template, workload.spec) !== previousTarget
  )
    throw new InputError(
      `This run works on ${previousTarget}, so it can't be repeated for another component. Launch a new run`,
    );
  const run = {
    store,
    by,
    workload,
    template,
    lineage: repeated.lineage,
    credentials: context.credentials,
  };
  const { problems, approverWarnings } = await validateRunStart(run, context);
  assertNoProblems(
    [...problems, ...repeated.problems],
    "The run can't be repeated",
  );
  const last = requests.find(
    item => item.attempt === getOriginalAttempt(stored.status),
  );
  const changes = { ...last?.changes, ...requested };
  const at = context.clock.now().toISOString();
  const next = seals.sealRunRequest({
    id: computeDigest({ attempt, by, at }).slice(-32),
    attempt,
    ...(Object.keys(changes).length > 0 && { changes }),
    specDigest: computeSpecDigest(spec),
    by,
    at,
  });
  return {
    next,
    notes: [
      ...repeated.changes.map(describeParameterChange),
      ...approverWarnings,
    ],
  };
}

function keepHidden(
  changes: RunAgainRequest['changes'],
  { orchestration }: Pick<LiveWorkload['spec'], 'orchestration'>,
): RunAgainRequest['changes'] {
  if (!changes?.parameters) return changes;
  const parameters = keepHiddenValues(
    changes.parameters,
    orchestration.parameters,
  );
  return { ...changes, parameters };
}

/** New parameters replace the old ones, but the target can't change, so it needn't be repeated. */
function keepTarget(
  changes: RunAgainRequest['changes'],
  { orchestration }: Pick<LiveWorkload['spec'], 'orchestration'>,
  name: string = '',
): RunAgainRequest['changes'] {
  const target = orchestration.parameters?.[name];
  return changes?.parameters && target
    ? { ...changes, parameters: { [name]: target, ...changes.parameters } }
    : changes;
}

function assertPermitted(
  { resource }: LiveWorkload,
  caller: ControlCaller,
  answer?: AttemptRequestOutcome,
): void {
  for (const action of listRequiredPermissions(caller.action, answer))
    caller[action].assertAllowed(resource, CONTROL_VERBS[action]);
}

function unchangedResult(message: string): RequestResult {
  return { changed: false, message };
}
