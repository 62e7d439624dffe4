import {
  ARCHIVE_FINALIZER,
  type AgentWorkloadStatus,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ConflictError,
  ForwardedError,
  stringifyError,
} from '@backstage/errors';
import { RESULTS_MOUNT, type RunFile } from '../domain/contract/runFiles';
import { buildResultsFile } from '../domain/workload/buildRunFiles';
import { REVIEWS_MOUNT, type Reviews } from '../domain/gate/reviewsFile';
import type { Effect } from '../domain/workload/planReconcile';
import { getWorkflowNames } from '../domain/run/workflowNames';
import type {
  EffectProblem,
  ObservedWorkload,
} from '../domain/workload/observed';
import type { Problem } from '../domain/pipeline/problem';
import { hasErrorName } from '../runtime/hasErrorName';
import { ignoreNotFound } from '../runtime/ignoreNotFound';
import type { History } from '../storage/history/History';
import { stopWorkflow } from '../kube/stopWorkflow';
import { toGateKey } from '../storage/ActionStore';
import { buildAttemptRecord } from './buildAttemptRecord';
import { readEarlierReports, type EarlierAttempt } from './earlierAttempts';
import type { ReconcilerPorts } from './ports';
import type { ArchiveReader } from './readArchive';
import { readEarlierReviews } from './readEarlierReviews';
import { admitWrite } from './admitWrite';
import type {
  ResolveGateEffect,
  StartActionsEffect,
} from '../domain/workload/gates/planGateActions';
import { assertNever } from '../domain/assertNever';
import { buildReviewsFile } from '../domain/workload/seals/buildReviewsFile';
import { isStartGate } from '../domain/run/start/startGateId';
import { rejectSuspendedRun, startSuspendedRun } from './liftSuspension';

export interface EffectContext {
  observed: ObservedWorkload;
  next: AgentWorkloadStatus;
  archive: ArchiveReader;
  signal: AbortSignal;
}

/**
 * Applies one effect. Idempotent. Returns a problem for the status if a person must fix it. Rejects on any other error,
 * so that the queue retries.
 */
export async function applyEffect(
  ports: ReconcilerPorts,
  effect: Effect,
  context: EffectContext,
): Promise<EffectProblem | undefined> {
  const { observed } = context;
  const { store, history } = ports;
  switch (effect.type) {
    case 'storeWorkflowName':
      await storeWorkflowName(ports, observed);
      return undefined;
    case 'createWorkflow':
      return createRun(ports, effect, context);
    case 'resolveGate':
      return resolveGate(ports, effect, context);
    case 'storeTemplates':
      return storeTemplates(ports, effect);
    case 'startRetry':
      return startSuspendedRun(ports, observed);
    case 'startActions':
      return startActions(ports, effect, context);
    case 'cancelActions':
      await ports.execution.actionStore.cancelPending(toGateKey(effect.gate));
      return undefined;
    case 'stopWorkflow':
      if (
        await stopWorkflow(
          store,
          effect.workflow,
          effect.strategy,
          observed.now,
        )
      )
        ports.logger.info('Stopped workflow', {
          workflow: effect.workflow.name,
          strategy: effect.strategy,
        });
      return undefined;
    case 'archive':
      await archiveAttempt(history, context);
      // Other gates rely on the archive for their newer runs.
      if (observed.kind.usesConnection)
        ports.execution.restores.advanceSoon(observed.cluster);
      return undefined;
    case 'addFinalizer':
      await store.setFinalizers(
        'AgentWorkload',
        effect.workload,
        withFinalizer(effect.workload.metadata),
      );
      return undefined;
    case 'removeFinalizer':
      await store
        .setFinalizers(
          effect.kind,
          effect.object,
          withoutFinalizer(effect.object.metadata),
        )
        .catch(ignoreNotFound);
      return undefined;
    default:
      return assertNever(effect);
  }
}

async function storeWorkflowName(
  { store }: ReconcilerPorts,
  { workload, workflowName, attempt, seals }: ObservedWorkload,
): Promise<void> {
  await store.replaceStatus(workload, {
    ...workload.status,
    nextWorkflow: seals.sealWorkflowName(workflowName, attempt),
  });
}

/** True if an earlier release has led in between and launched under the plain name. The cache may not show that yet. */
async function wasLaunchedUnderPlainName(
  { store }: ReconcilerPorts,
  { workload, workflowName, attempt, seals }: ObservedWorkload,
): Promise<boolean> {
  const { namespace } = workload.metadata;
  const { plain: name } = getWorkflowNames(workload, attempt);
  if (name === workflowName) return false;
  const existing = await store.readWorkflow({ namespace, name });
  return Boolean(existing && seals.readStart(existing, attempt));
}

async function createRun(
  ports: ReconcilerPorts,
  { files, manifest, mounted }: Extract<Effect, { type: 'createWorkflow' }>,
  { observed, signal }: EffectContext,
): Promise<EffectProblem | undefined> {
  const { workflowName } = observed;
  if (await wasLaunchedUnderPlainName(ports, observed)) return undefined;
  // The files can't be changed later, so a held attempt must not get them.
  const hold = await admitWrite(ports, observed, 'start', true);
  if (hold) return hold;
  let earlier: EarlierAttempt[] = [];
  let reviews: Reviews | undefined;
  try {
    if (mounted.has(REVIEWS_MOUNT) && observed.target)
      reviews = await readEarlierReviews(ports, observed, signal);
    if (mounted.has(RESULTS_MOUNT))
      earlier = await readEarlierReports(ports, observed, signal);
  } catch (error) {
    signal.throwIfAborted();
    return createProblem(
      'ResultsOutOfReach',
      `The run can't start, because its steps need the outputs of earlier attempts, and S3 isn't responding: ${stringifyError(
        error,
      )}. The backend will retry`,
    );
  }
  const results = buildResultsFile({ workflowName, mounted, earlier });
  const reviewFiles = reviews
    ? [
        buildReviewsFile({
          workflowName,
          reviews,
          sealer: ports.sealer,
          scope: observed.seals.scope,
        }),
      ]
    : [];
  return (
    (await createFiles(
      ports,
      [...files, ...results, ...reviewFiles],
      observed,
    )) ??
    (await admitWrite(ports, observed, 'start')) ??
    createWorkflow(ports, manifest, observed)
  );
}

async function resolveGate(
  ports: ReconcilerPorts,
  { gate, resolution, files, startsSteps }: ResolveGateEffect,
  { observed, signal }: EffectContext,
): Promise<EffectProblem | undefined> {
  await assertCurrent(ports, observed);
  if (isStartGate(gate.nodeId))
    return startsSteps
      ? startSuspendedRun(ports, observed, resolution.message)
      : rejectSuspendedRun(ports, observed, resolution.message);
  const problem =
    (await createFiles(ports, files, observed)) ??
    (startsSteps ? await admitWrite(ports, observed, 'resume') : undefined);
  if (problem) return problem;
  try {
    await ports.resolver.resolveGate(gate, resolution, { signal });
    return undefined;
  } catch (error) {
    if (!hasErrorName(error, 'NotImplementedError')) throw error;
    return createProblem('NodesOutOfReach', stringifyError(error));
  }
}

async function storeTemplates(
  { store }: ReconcilerPorts,
  { workflow, patch }: Extract<Effect, { type: 'storeTemplates' }>,
): Promise<Problem | undefined> {
  try {
    await store.patchWorkflow(workflow, patch);
    return undefined;
  } catch (error) {
    if (
      !hasErrorName(error, 'InputError') &&
      !(error instanceof ForwardedError)
    )
      throw error;
    return createProblem(
      'TemplatesNotStored',
      `The gate can't open, because the cluster refused the copies of the templates that the run calls: ${stringifyError(
        error,
      )}`,
    );
  }
}

async function startActions(
  ports: ReconcilerPorts,
  effect: StartActionsEffect,
  { observed }: EffectContext,
): Promise<EffectProblem | undefined> {
  const hold = await admitWrite(ports, observed, 'resume');
  if (hold) return hold;
  await assertCurrent(ports, observed);
  await ports.execution.actionStore.enqueue(effect.gate, effect);
  return undefined;
}

/** The files come first, because the steps that read them start at once. */
async function createFiles(
  { store }: ReconcilerPorts,
  files: readonly RunFile[],
  { workload }: ObservedWorkload,
): Promise<Problem | undefined> {
  for (const file of files) {
    try {
      if (!(await store.createFile(workload, file)))
        return createProblem(
          'FileTaken',
          `ConfigMap ${file.configMap} exists with other content, so the steps would read a wrong ${file.name}. Find out who created it, and delete it`,
        );
    } catch (error) {
      if (
        !hasErrorName(error, 'InputError') &&
        !(error instanceof ForwardedError)
      )
        throw error;
      return createProblem(
        'FileRefused',
        `The cluster refused the file ${file.name}: ${stringifyError(error)}`,
      );
    }
  }
  return undefined;
}

async function archiveAttempt(
  history: History,
  { observed, next, archive }: EffectContext,
): Promise<void> {
  const before = await archive.get({
    clusterUid: observed.seals.scope.clusterUid,
    workloadUid: observed.workload.metadata.uid,
    attempt: observed.attempt,
  });
  await history.upsert(buildAttemptRecord(observed, next, before));
}

/** If this workload already owns a Workflow of that name, an earlier reconcile or another replica created it. */
async function createWorkflow(
  { store, logger }: ReconcilerPorts,
  manifest: object,
  { workload, workflowName: name }: ObservedWorkload,
): Promise<Problem | undefined> {
  try {
    const created = await store.createWorkflow(manifest);
    logger.info('Created workflow', { workflow: created.metadata.name });
    return undefined;
  } catch (error) {
    if (hasErrorName(error, 'ConflictError')) {
      const { namespace, uid } = workload.metadata;
      const existing = await store.readWorkflow({ namespace, name });
      // A resource quota can also cause a conflict. The next reconcile retries.
      if (!existing) throw error;
      const isOwned = existing.metadata.ownerReferences?.some(
        owner => owner.uid === uid && owner.controller,
      );
      if (isOwned) return undefined;
      return createProblem(
        'WorkflowNameTaken',
        `Workflow ${name} exists, but belongs to something else. Delete it, or use another name for the workload`,
      );
    }
    // The manifest is invalid or the controller lacks permissions. A person must fix that, so the status shows why.
    if (
      hasErrorName(error, 'InputError') ||
      error instanceof ForwardedError ||
      hasErrorName(error, 'NotFoundError')
    )
      return createProblem(
        'CreationRefused',
        `The cluster refused the Workflow: ${stringifyError(error)}`,
      );
    throw error;
  }
}

/** A gate's outcome is final, so retry if the workload changed during this reconcile: it may have a new decision. */
async function assertCurrent(
  { store }: ReconcilerPorts,
  observed: ObservedWorkload,
): Promise<void> {
  const { metadata } = observed.workload;
  const live = await store.readWorkload(metadata);
  if (live?.metadata.resourceVersion !== metadata.resourceVersion)
    throw new ConflictError(`Workload ${metadata.name} was changed`);
}

export function withoutFinalizer({ finalizers = [] }: ObjectMeta) {
  return finalizers.filter(name => name !== ARCHIVE_FINALIZER);
}

function withFinalizer(metadata: ObjectMeta) {
  return [...withoutFinalizer(metadata), ARCHIVE_FINALIZER];
}

function createProblem(code: string, message: string): Problem {
  return {
    code,
    field: '',
    message,
  };
}
