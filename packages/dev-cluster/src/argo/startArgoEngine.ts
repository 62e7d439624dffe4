import { isDeepStrictEqual } from 'node:util';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { ApiError } from '../store/ApiError';
import { KINDS } from '../store/kinds';
import type { KubeObject, ObjectRef, PodLogs } from '../store/types';
import { openS3Transport } from './artifacts/s3Transport';
import type { OpenTransport } from './artifacts/ArtifactTransport';
import { advance } from './core/advance';
import type { Advance, Facts } from './core/Operation';
import { expiryOf, finish, isFinished } from './core/lifecycle';
import { packNodes, unpackNodes } from './compression';
import { startCronController } from './cron/startCronController';
import type { Workflow } from './model';
import { observe, podsOf } from './observe';
import { logFile } from './pods/podFolder';
import { makePod, nodeIdOf, POD_KEYS } from './pods/podObject';
import { PodRunner } from './pods/PodRunner';
import type { PodRunnerOptions } from './pods/PodRunner';
import { RunQueue } from '../RunQueue';

/** By default, artifacts go to S3 and four pods run at a time. */
export type ArgoEngineOptions = Omit<PodRunnerOptions, keyof Defaults> &
  Partial<Defaults>;
type Defaults = Pick<PodRunnerOptions, 'maxPods' | 'graceMs' | 'openTransport'>;

export interface ArgoEngine extends PodLogs {
  /** Ends all processes. At the next start, their pods count as lost. */
  stop(): Promise<void>;
}

/** Starts the workflow controller and the node of the embedded cluster. */
export async function startArgoEngine(
  options: ArgoEngineOptions,
): Promise<ArgoEngine> {
  const { store, logger } = options;
  await mkdir(options.podsDir, { recursive: true, mode: 0o700 });
  const complete: PodRunnerOptions = {
    maxPods: 4,
    graceMs: 5000,
    ...options,
    openTransport: oncePerAccess(options.openTransport ?? openS3Transport),
  };
  const runner = new PodRunner(complete);
  const queue = new RunQueue(
    key => reconcile(key, { ...complete, runner }),
    logger,
  );
  await runner.start();
  const unwatchPods = store.watch(KINDS.Pod, ({ object }) => {
    const name = object.metadata.labels?.[POD_KEYS.workflow];
    if (name) queue.add({ ...object.metadata, name });
  });
  const unwatch = store.watch(
    KINDS.Workflow,
    ({ type, object }) => {
      if (type !== 'DELETED') queue.add(object.metadata);
    },
    { replay: true },
  );
  const stopCron = startCronController(store, logger);
  return {
    logFile({ uid, container }) {
      const path = logFile(options.podsDir, uid);
      if (container !== runner.containerOf(uid) || !existsSync(path)) {
        return undefined;
      }
      return { path, running: runner.isRunning(uid) };
    },
    async stop() {
      await stopCron();
      unwatch();
      unwatchPods();
      await queue.close();
      await runner.close();
    },
  };
}

/** Opens each repository once, as each client keeps connections. */
function oncePerAccess(open: OpenTransport): OpenTransport {
  const opened = new Map<string, ReturnType<OpenTransport>>();
  return access => {
    const key = JSON.stringify(access);
    const transport = opened.get(key) ?? open(access);
    opened.set(key, transport);
    return transport;
  };
}

type Shell = PodRunnerOptions & { runner: PodRunner };

/** Does one pass over a Workflow. Returns when the next one is due. */
async function reconcile(
  ref: ObjectRef,
  shell: Shell,
): Promise<Date | undefined> {
  const { store } = shell;
  const found = store.get(KINDS.Workflow, ref) as Workflow | undefined;
  if (!found) return undefined;
  if (isFinished(found)) return expire(found, ref, shell);
  let result: Advance | undefined;
  // The facts are read inside the write, so that no other write, like a decision at a gate, comes between them.
  await store.mutate(KINDS.Workflow, ref, draft => {
    const stored = draft as unknown as Workflow;
    const unpacked = unpackNodes(stored);
    const workflow = 'ok' in unpacked ? unpacked.ok : stored;
    const facts = observe(store, workflow, new Date(), shell.artifactStore);
    result =
      'ok' in unpacked
        ? advance(workflow, facts)
        : unreadable(workflow, facts, unpacked.problem);
    // Like Argo, writes nothing only because somebody else has compressed the nodes.
    if (isDeepStrictEqual(result.workflow, workflow)) return null;
    return packNodes(result.workflow) as unknown as KubeObject;
  });
  if (!result) return undefined;
  for (const pod of podsOf(store, result.workflow)) {
    const nodeId = nodeIdOf(pod.metadata);
    if (nodeId && result.podsToStop.includes(nodeId)) {
      shell.runner.stop(pod.metadata.uid ?? '');
    }
  }
  const retryAt = await createPods(result, shell);
  return retryAt ?? result.recheckAt;
}

function unreadable(
  stored: Workflow,
  { now }: Facts,
  problem: string,
): Advance {
  const workflow = structuredClone(stored);
  finish(workflow, now, 'Error', problem);
  return { workflow, podsToStart: [], podsToStop: [], volumes: [] };
}

async function createPods(
  { workflow, podsToStart, volumes }: Advance,
  { store }: Shell,
): Promise<Date | undefined> {
  const { namespace } = workflow.metadata;
  const home = namespace && store.get(KINDS.Namespace, { name: namespace });
  // A namespace that is being deleted accepts no pods.
  if (home && home.metadata.deletionTimestamp) return undefined;
  let retryAt: Date | undefined;
  for (const order of podsToStart) {
    const pod = makePod(order, workflow, volumes);
    try {
      await store.create(KINDS.Pod, pod);
    } catch (error) {
      const taken =
        error instanceof ApiError && error.reason === 'AlreadyExists';
      if (!taken) throw error;
      // A pod of an earlier Workflow with this name is still being removed.
      retryAt = new Date(Date.now() + 500);
    }
  }
  return retryAt;
}

async function expire(
  workflow: Workflow,
  ref: ObjectRef,
  { store }: Shell,
): Promise<Date | undefined> {
  const at = expiryOf(workflow);
  if (!at || workflow.metadata.deletionTimestamp) return undefined;
  if (new Date() < at) return at;
  const { uid } = workflow.metadata;
  await store.delete(KINDS.Workflow, ref, {
    ...(uid ? { preconditions: { uid } } : {}),
  });
  return undefined;
}
