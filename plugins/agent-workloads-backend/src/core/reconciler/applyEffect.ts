import {
  ARCHIVE_FINALIZER,
  type AgentWorkloadStatus,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ConflictError,
  ForwardedError,
  InputError,
  NotFoundError,
  NotImplementedError,
  stringifyError,
} from '@backstage/errors';
import {
  RESULTS_MOUNT,
  buildResultsFile,
  type RunFile,
} from '../domain/contract/runFiles';
import type { Effect } from '../domain/workload/planReconcile';
import { getWorkflowName } from '../domain/run/attempts';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { Problem } from '../domain/pipeline/problem';
import type { History } from '../storage/history/History';
import { stopWorkflow } from '../kube/stopWorkflow';
import { toGateKey } from '../storage/ActionStore';
import { buildAttemptRecord } from './buildAttemptRecord';
import { readEarlierReports, type EarlierAttempt } from './earlierAttempts';
import type { ReconcilerPorts } from './ports';

export interface EffectContext {
  observed: ObservedWorkload;
  next: AgentWorkloadStatus;
  signal: AbortSignal;
}

/**
 * Executes one action. Safe to repeat. Returns a problem for the status if a person must fix it. Rejects on every other
 * error, and the queue retries.
 */
export async function applyEffect(
  ports: ReconcilerPorts,
  action: Effect,
  execution: EffectContext,
): Promise<Problem | undefined> {
  const { observed, next, signal } = execution;
  const { store, resolver, history } = ports;
  switch (action.type) {
    case 'createWorkflow':
      return createRun(ports, action, execution);
    case 'resolveGate':
      await assertCurrent(ports, observed);
      return createFilesThen(ports, action.files, observed, () =>
        resolveGate(() =>
          resolver.resolveGate(action.gate, action.resolution, { signal }),
        ),
      );
    case 'beginWork':
      await assertCurrent(ports, observed);
      await ports.execution?.work.enqueue(action.gate, action);
      return undefined;
    case 'closeWork':
      await ports.execution?.work.cancelPending(toGateKey(action.gate));
      return undefined;
    case 'stopWorkflow':
      if (await stopWorkflow(store, action.workflow, action.strategy))
        ports.logger.info('stopped workflow', {
          workflow: action.workflow.name,
          strategy: action.strategy,
        });
      return undefined;
    case 'archive':
      await archiveAttempt(history, observed, next);
      return undefined;
    case 'hold':
      await store.setFinalizers(
        'AgentWorkload',
        action.workload,
        withFinalizer(action.workload.metadata),
      );
      return undefined;
    case 'release':
      await ignoreNotFound(
        store.setFinalizers(
          action.kind,
          action.object,
          withoutFinalizer(action.object.metadata),
        ),
      );
      return undefined;
    default:
      return assertNever(action);
  }
}

async function createRun(
  ports: ReconcilerPorts,
  { files, manifest, mounted }: Extract<Effect, { type: 'createWorkflow' }>,
  { observed, signal }: EffectContext,
): Promise<Problem | undefined> {
  const { workload, attempt } = observed;
  let earlier: EarlierAttempt[] = [];
  try {
    if (mounted.has(RESULTS_MOUNT))
      earlier = await readEarlierReports(ports, observed, signal);
  } catch (error) {
    signal.throwIfAborted();
    return createProblem(
      'ResultsOutOfReach',
      `The run can't start, because its steps need the results of earlier attempts, and the object store does not answer: ${stringifyError(
        error,
      )}. The portal tries again`,
    );
  }
  const name = getWorkflowName(workload, attempt);
  const results = buildResultsFile({ workflowName: name, mounted, earlier });
  return createFilesThen(ports, [...files, ...results], observed, () =>
    createWorkflow(ports, manifest, observed),
  );
}

/** Writes the files first, because the steps that read them start at once. */
async function createFilesThen(
  { store }: ReconcilerPorts,
  files: readonly RunFile[],
  { workload }: ObservedWorkload,
  goOn: () => Promise<Problem | undefined>,
): Promise<Problem | undefined> {
  for (const file of files) {
    try {
      if (!(await store.createFile(workload, file)))
        return createProblem(
          'FileTaken',
          `ConfigMap ${file.configMap} exists with other content, so the steps would read a wrong ${file.name}. Find out who created it, and delete it`,
        );
    } catch (error) {
      if (!InputError.is(error) && !(error instanceof ForwardedError))
        throw error;
      return createProblem(
        'FileRefused',
        `The cluster refused the file ${file.name}: ${stringifyError(error)}`,
      );
    }
  }
  return goOn();
}

async function archiveAttempt(
  history: History,
  observed: ObservedWorkload,
  next: AgentWorkloadStatus,
): Promise<void> {
  const before = await history.get({
    clusterUid: observed.seals.place.clusterUid,
    workloadUid: observed.workload.metadata.uid,
    attempt: observed.attempt,
  });
  await history.upsert(buildAttemptRecord(observed, next, before));
}

/** If the name belongs to this workload's own Workflow, an earlier pass or another replica created it. */
async function createWorkflow(
  { store, logger }: ReconcilerPorts,
  manifest: object,
  { workload, attempt }: ObservedWorkload,
): Promise<Problem | undefined> {
  try {
    const created = await store.createWorkflow(manifest);
    logger.info('created workflow', { workflow: created.metadata.name });
    return undefined;
  } catch (error) {
    if (ConflictError.is(error)) {
      const { namespace, uid } = workload.metadata;
      const name = getWorkflowName(workload, attempt);
      const there = await store.readWorkflow({ namespace, name });
      // A quota can also answer with a conflict. The next pass tries again.
      if (!there) throw error;
      const ours = there.metadata.ownerReferences?.some(
        owner => owner.uid === uid && owner.controller,
      );
      if (ours) return undefined;
      return createProblem(
        'WorkflowNameTaken',
        `Workflow ${name} exists, but belongs to something else. Delete it, or use another name for the workload`,
      );
    }
    // The cluster refused the manifest or the portal's permissions. A person must fix that, so the status shows why.
    if (
      InputError.is(error) ||
      error instanceof ForwardedError ||
      NotFoundError.is(error)
    )
      return createProblem(
        'CreationRefused',
        `The cluster refused the Workflow: ${stringifyError(error)}`,
      );
    throw error;
  }
}

/** The outcome of a gate is final. Retry if the workload changed during this pass: it may have a new decision. */
async function assertCurrent(
  { store }: ReconcilerPorts,
  { workload }: ObservedWorkload,
): Promise<void> {
  const { metadata } = workload;
  const live = await store.readWorkload(metadata);
  if (live?.metadata.resourceVersion !== metadata.resourceVersion)
    throw new ConflictError(`Workload ${metadata.name} was changed`);
}

async function resolveGate(
  resolve: () => Promise<string>,
): Promise<Problem | undefined> {
  try {
    await resolve();
    return undefined;
  } catch (error) {
    if (!NotImplementedError.is(error)) throw error;
    return createProblem('NodesOutOfReach', stringifyError(error));
  }
}

export function withoutFinalizer({ finalizers = [] }: ObjectMeta) {
  return finalizers.filter(name => name !== ARCHIVE_FINALIZER);
}

function withFinalizer(metadata: ObjectMeta) {
  return [...withoutFinalizer(metadata), ARCHIVE_FINALIZER];
}

/** Ignores that an object is already deleted. */
export async function ignoreNotFound(work: Promise<unknown>): Promise<void> {
  try {
    await work;
  } catch (error) {
    if (!NotFoundError.is(error)) throw error;
  }
}

function createProblem(code: string, message: string): Problem {
  return {
    code,
    field: '',
    message,
  };
}

function assertNever(action: never): never {
  throw new TypeError(`Unknown action ${JSON.stringify(action)}`);
}
