import { pipeline, Readable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { NotAllowedError, NotFoundError } from '@backstage/errors';
import {
  agentWorkloadLogReadPermission,
  agentWorkloadReadPermission,
  isSafeKey,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findTry,
  ignoreNotFound,
  type AttemptRef,
  type AttemptSnapshot,
  type CoreServices,
  type StepTry,
} from '../../core';
import { LogMask } from './LogMask';
import { readPodLog } from './readPodLog';
import { openStoredLog } from './openStoredLog';

/** A step without output sends no response headers, so the API does not wait for them indefinitely. */
const HEADER_WAIT_MS = 2_000;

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
}

type Options = Pick<
  CoreServices,
  'clusters' | 'getArtifactStore' | 'getSecrets' | 'permissions' | 'workloads'
>;

type LogOpener = () => Promise<Readable>;

/** Serves the logs of steps, without secrets, to callers who may read them. */
export class AuthorizedLogs {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /** Rejects with NotFoundError if the step has no log. */
  async open(ref: LogRef, options: LogOptions): Promise<Readable> {
    const { snapshot, step } = await this.#loadAuthorizedStep(
      ref,
      options.credentials,
    );
    const secrets = await this.#options.getSecrets(ref);
    const log = await this.#openRaw(ref, snapshot, step, options);
    // The error reaches the reader through the returned stream.
    return pipeline(log, new LogMask(secrets), () => {});
  }

  async #loadAuthorizedStep(
    ref: LogRef,
    credentials: BackstageCredentials,
  ): Promise<{ snapshot: AttemptSnapshot; step: StepTry }> {
    const { permissions, workloads } = this.#options;
    const { readable, permitted } = await permissions.authorize(credentials, {
      readable: agentWorkloadReadPermission,
      permitted: agentWorkloadLogReadPermission,
    });
    const attempt = await workloads.loadAttempt(ref, { credentials, readable });
    if (!permitted.includes(attempt.resource)) {
      throw new NotAllowedError(
        `You can't view the logs of ${ref.name}: the permission ${agentWorkloadLogReadPermission.name} is missing`,
      );
    }
    const step = findTry(attempt.view, ref.nodeId);
    if (!step) {
      throw new NotFoundError(
        `Attempt ${ref.attempt} of ${ref.name} has no started step ${ref.nodeId}`,
      );
    }
    return { snapshot: attempt, step };
  }

  /** The stored log of an ended step is complete. Kubernetes keeps only the last megabytes of a pod's log. */
  async #openRaw(
    ref: LogRef,
    snapshot: AttemptSnapshot,
    step: StepTry,
    options: LogOptions,
  ): Promise<Readable> {
    const stored = this.#findStoredLog(ref, snapshot, step, options);
    const pod = snapshot.view.archived
      ? undefined
      : () => this.#openPod(ref, step, options);
    const sources = step.ended ? [stored, pod] : [pod, stored];
    const [first, second] = sources.filter(source => source !== undefined);
    if (!first) throw logNotFoundError(step);
    try {
      return await first();
    } catch (error) {
      options.signal.throwIfAborted();
      // The first error is more informative: the second source is only a fallback.
      const fallback = await second?.().catch(() => undefined);
      if (fallback) return fallback;
      throw NotFoundError.is(error) && step.ended
        ? logNotFoundError(step)
        : error;
    }
  }

  /** Undefined if Argo has stored no log. */
  #findStoredLog(
    ref: LogRef,
    { files }: AttemptSnapshot,
    step: StepTry,
    options: Pick<LogOptions, 'tail' | 'signal'>,
  ): LogOpener | undefined {
    const store = this.#options.getArtifactStore(ref);
    const { bucket, prefix = '', artifacts = [] } = files ?? {};
    const log = artifacts.find(
      ({ nodeId, artifact, key }) =>
        (nodeId === step.nodeId || nodeId === ref.nodeId) &&
        artifact === `${ref.container}-logs` &&
        isSafeKey(key, prefix),
    );
    return store && bucket && log
      ? () => openStoredLog(store, { bucket, key: log.key }, options)
      : undefined;
  }

  async #openPod(
    ref: LogRef,
    { podName, ended }: StepTry,
    options: LogOptions,
  ): Promise<Readable> {
    const { signal } = options;
    const follow = options.follow && !ended;
    const cluster = this.#options.clusters.get(ref.cluster);
    if (!cluster) throw new NotFoundError(`No cluster ${ref.cluster}`);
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
        const probe = await cluster
          .openPodLog(podRef, end)
          .catch(ignoreNotFound);
        probe?.destroy();
        return probe !== undefined;
      },
      openStored: async () => {
        const { snapshot, step } = await this.#loadAuthorizedStep(
          ref,
          options.credentials,
        );
        const stored = this.#findStoredLog(ref, snapshot, step, { signal });
        return stored?.();
      },
    });
    return Readable.from(parts, { objectMode: false });
  }
}

function logNotFoundError({ podName }: StepTry): NotFoundError {
  return new NotFoundError(
    `The pod ${podName} is gone, and Argo has stored no log of it`,
  );
}
