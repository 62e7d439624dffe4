import { pipeline, Readable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ConflictError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  agentWorkloadLogReadPermission,
  agentWorkloadReadPermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type {
  ArtifactLocation,
  ArtifactStore,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { OVERWRITTEN } from '../../core/api/artifacts/describeUnreadArtifact';
import type { AttemptRef } from '../../core/api/artifacts/readArtifacts';
import { getLogMask } from '../../core/api/read/getAttemptMask';
import type { AttemptSnapshot } from '../../core/api/read/AttemptReader';
import { loadAttempt } from '../../core/api/read/loadAttempt';
import { readNodes } from '../../core/domain/argo/nodes/nodes';
import { isInFolder } from '../../core/domain/run/RunArtifact';
import { findTry, type StepTry } from '../../core/domain/run/stepLog';
import {
  describeRemovedCluster,
  getClusterOrThrow,
} from '../../core/kube/Clusters';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import { takeLastLines } from '../../core/kube/TailStream';
import { ContainerNotStartedError } from '../../core/kube/toPodLogError';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import { ignoreNotFound } from '../../core/runtime/ignoreNotFound';
import { readAll } from '../../core/storage/artifacts/readAll';
import type { LogServices } from './services';
import { readPodLog } from './readPodLog';

/** A step without output sends no response headers, so the API does not wait for them indefinitely. */
const HEADER_WAIT_MS = 2_000;

const MAIN_CONTAINER = 'main';
const KEPT_LINES = 200;
const KEPT_BYTES = 32 * 1024;

/** Identifies the log of a step. */
export interface LogRef extends AttemptRef {
  nodeId: string;
  container: string;
}

export interface LogOptions {
  credentials: BackstageCredentials;
  signal: AbortSignal;
  follow: boolean;
  tail?: number;
  /** Without `tail`, asks for only the end of a huge stored log. */
  shorten?: boolean;
}

type StoredLogOptions = Pick<LogOptions, 'tail' | 'shorten' | 'signal'>;

type LogOpener = () => Promise<Readable>;

/** A step's log without secrets, for a caller who may read it. Rejects with NotFoundError if it has none. */
export async function openLog(
  services: LogServices,
  ref: LogRef,
  options: LogOptions,
): Promise<Readable> {
  const { snapshot, step } = await loadAuthorizedStep(
    services,
    ref,
    options.credentials,
  );
  const mask = await getLogMask(services, snapshot);
  const log = await openRaw(services, ref, snapshot, step, options);
  // The error reaches the reader through the returned stream.
  return pipeline(log, mask, () => {});
}

async function loadAuthorizedStep(
  services: LogServices,
  ref: LogRef,
  credentials: BackstageCredentials,
): Promise<{ snapshot: AttemptSnapshot; step: StepTry }> {
  const { readable, permitted } = await services.permissions.authorize(
    credentials,
    {
      readable: agentWorkloadReadPermission,
      permitted: agentWorkloadLogReadPermission,
    },
  );
  const attempt = await loadAttempt(
    { ...services, credentials },
    ref,
    readable,
  );
  permitted.assertAllowed(attempt.resource, 'read these logs');
  const { view, podNameFormat } = attempt;
  const step = findTry({ ...view, podNameFormat }, ref.nodeId);
  if (!step) {
    throw new NotFoundError(
      `Attempt ${ref.attempt} of ${ref.name} has no started step ${ref.nodeId}`,
    );
  }
  return { snapshot: attempt, step };
}

/** The stored log of an ended step is complete. Kubernetes keeps only the last megabytes of a pod's log. */
async function openRaw(
  services: LogServices,
  ref: LogRef,
  snapshot: AttemptSnapshot,
  step: StepTry,
  options: LogOptions,
): Promise<Readable> {
  const replaced = snapshot.replacedSteps?.[step.nodeId];
  if (replaced) return openReplacedLog(replaced, ref, options);
  // Not a 404, which tells a page that the step hasn't started yet.
  if (!services.clusters.has(ref.cluster))
    throw new ConflictError(describeRemovedCluster(ref.cluster));
  const stored = findStoredLog(services, ref, snapshot, step, options);
  const { view, kind } = snapshot;
  // A running step's attempt also comes from the archive while the cache lacks its namespace.
  if (view.archived && !step.ended) services.liveWorkloads.assertMissing(ref);
  const pod =
    view.archived && !kind?.usesConnection
      ? undefined
      : async () => {
          if (
            view.archived &&
            !(await isStillInArgo(services, ref, snapshot, step))
          )
            throw logNotFoundError(snapshot, step);
          return openPod(services, ref, step, options);
        };
  const sources = step.ended ? [stored, pod] : [pod, stored];
  const [first, second] = sources.filter(source => source !== undefined);
  if (!first) throw logNotFoundError(snapshot, step);
  try {
    return await first();
  } catch (error) {
    options.signal.throwIfAborted();
    // The first error is more informative: the second source is only a fallback.
    const fallback = await second?.().catch(() => undefined);
    if (fallback) return fallback;
    if (!hasErrorName(error, 'NotFoundError') || !step.ended) throw error;
    throw error instanceof ContainerNotStartedError
      ? new NotFoundError(
          `The container ${ref.container} never started, so it has no log`,
        )
      : logNotFoundError(snapshot, step);
  }
}

function openReplacedLog(
  { log }: { log?: string },
  { container }: LogRef,
  { tail }: LogOptions,
): Readable {
  if (log === undefined || container !== MAIN_CONTAINER)
    throw new NotFoundError(
      "The step was retried, and this log of its earlier try wasn't kept",
    );
  const bytes = Buffer.from(log);
  return Readable.from([
    tail === undefined ? bytes : takeLastLines(bytes, tail),
  ]);
}

/** The masked end of a step's log, for the archive. It doesn't check a caller's permission. */
export async function readLogEnd(
  services: LogServices,
  ref: Omit<LogRef, 'container'>,
  snapshot: AttemptSnapshot,
  caller: Pick<LogOptions, 'credentials' | 'signal'>,
): Promise<string | undefined> {
  const { view, podNameFormat } = snapshot;
  const step = findTry({ ...view, podNameFormat }, ref.nodeId);
  if (!step) return undefined;
  const mask = await getLogMask(services, snapshot);
  const options = { ...caller, follow: false, tail: KEPT_LINES };
  const log = await openRaw(
    services,
    { ...ref, container: MAIN_CONTAINER },
    snapshot,
    step,
    options,
  );
  let end = Buffer.alloc(0);
  for await (const chunk of pipeline(log, mask, () => {}))
    end = Buffer.concat([end, Buffer.from(chunk)]).subarray(-KEPT_BYTES);
  return `[portal: the step was retried, so at most its last ${KEPT_LINES} lines are kept]\n${end}`;
}

/** An ended outside run comes from the archive while Argo may have its pods. A retry or a later run reuses their names. */
async function isStillInArgo(
  { clusters }: LogServices,
  { cluster, namespace }: LogRef,
  { view }: AttemptSnapshot,
  { nodeId }: StepTry,
): Promise<boolean> {
  const store = clusters.get(cluster);
  if (!store || !getConnection(store, namespace) || !view.workflowName)
    return false;
  const workflow = await store.readWorkflow({
    namespace,
    name: view.workflowName,
  });
  if (!workflow || workflow.metadata.uid !== view.workflowUid) return false;
  const reading = readNodes(workflow.status);
  if ('problem' in reading) throw new ServiceUnavailableError(reading.problem);
  const archived = view.nodes
    .flatMap(node => [node, ...(node.tries ?? [])])
    .find(({ id }) => id === nodeId);
  return reading.nodes[nodeId]?.startedAt === archived?.startedAt;
}

/** Undefined if Argo has stored no log. */
function findStoredLog(
  services: LogServices,
  ref: LogRef,
  { files }: AttemptSnapshot,
  step: StepTry,
  options: StoredLogOptions,
): LogOpener | undefined {
  const store = services.getArtifactStore(ref);
  const { bucket, prefix = '', artifacts = [] } = files ?? {};
  const log = artifacts.find(
    ({ nodeId, artifact, ...location }) =>
      (nodeId === step.nodeId || nodeId === ref.nodeId) &&
      artifact === `${ref.container}-logs` &&
      isInFolder(location, prefix),
  );
  return store && bucket && log
    ? () => openStoredLog(store, { bucket, key: log.key }, options)
    : undefined;
}

async function openPod(
  services: LogServices,
  ref: LogRef,
  { podName, ended }: StepTry,
  options: LogOptions,
): Promise<Readable> {
  const { signal } = options;
  const follow = options.follow && !ended;
  const cluster = getClusterOrThrow(services.clusters, ref.cluster);
  requireNamespace(cluster, ref.namespace, 'read', { kinds: [] });
  const podRef = { namespace: ref.namespace, name: podName };
  const readOptions = { ...options, follow, container: ref.container };
  const log = cluster.openPodLog(podRef, readOptions);
  await (follow
    ? Promise.race([
        log,
        wait(HEADER_WAIT_MS, undefined, { signal, ref: false }),
      ])
    : log);
  const parts = readPodLog({
    log,
    signal,
    podExists: async () => {
      const end = { ...readOptions, follow: false, tail: 1 };
      const probe = await cluster.openPodLog(podRef, end).catch(ignoreNotFound);
      probe?.destroy();
      return probe !== undefined;
    },
    openStored: async () => {
      const { snapshot, step } = await loadAuthorizedStep(
        services,
        ref,
        options.credentials,
      );
      const stored = findStoredLog(services, ref, snapshot, step, { signal });
      return stored?.();
    },
  });
  return Readable.from(parts, { objectMode: false });
}

function logNotFoundError(
  { files }: AttemptSnapshot,
  { nodeId, podName }: StepTry,
): NotFoundError {
  const unread = (files?.trace?.unreadArtifacts ?? []).filter(
    each => each.nodeId === nodeId && each.isLog,
  );
  if (unread.some(({ reason }) => reason === 'overwritten'))
    return new NotFoundError(`This log is gone. ${OVERWRITTEN}`);
  const elsewhere = unread.find(({ reason }) => reason === 'elsewhere');
  if (elsewhere)
    return new NotFoundError(
      `The pod ${podName} is gone, and Argo stored its log outside what Backstage may read. ${
        elsewhere.problem ? `${elsewhere.problem} ` : ''
      }Open the run in Argo${files?.argoUrl ? `: ${files.argoUrl}` : ''}`,
    );

  return new NotFoundError(
    `This log is gone. Its pod ${podName} was deleted, and Argo stored no copy`,
  );
}

const MAX_TAIL_BYTES = 8 * 1024 * 1024;
const MIN_TAIL_BYTES = 64 * 1024;
const BYTES_PER_LINE = 1024;
const MAX_UNSHORTENED_BYTES = 20_000_000;
/** About 1 MB once it is compressed, even if each line has a random ID. */
const SHORTENED_BYTES = 4 * 1024 * 1024;
const NEWLINE = 10;

/** Opens a log that Argo stored: all of it, or its end. */
async function openStoredLog(
  store: ArtifactStore,
  location: ArtifactLocation,
  { tail, shorten, signal }: StoredLogOptions,
): Promise<Readable> {
  const whole = await store.read(location, { signal });
  const isShortened = shorten && whole.totalLength > MAX_UNSHORTENED_BYTES;
  if (tail === undefined && !isShortened) return whole.body;
  const maxBytes =
    tail === undefined
      ? SHORTENED_BYTES
      : Math.min(
          MAX_TAIL_BYTES,
          Math.max(MIN_TAIL_BYTES, tail * BYTES_PER_LINE),
        );
  const takeTail = (log: Buffer) =>
    tail === undefined ? log : takeLastLines(log, tail);
  const first = Math.max(0, whole.totalLength - maxBytes);
  if (first === 0) {
    return Readable.from([takeTail(await readAll(whole.body, maxBytes))]);
  }
  whole.body.on('error', () => {}).destroy();
  const range = `bytes=${first}-${whole.totalLength - 1}`;
  const { body } = await store.read(location, { signal, range });
  const end = await readAll(body, maxBytes);
  const lines = takeTail(end);
  if (lines.length < end.length) return Readable.from([lines]);
  return Readable.from([
    '[portal: earlier lines are left out; download the log to read them]\n',
    end.subarray(end.indexOf(NEWLINE) + 1),
  ]);
}
