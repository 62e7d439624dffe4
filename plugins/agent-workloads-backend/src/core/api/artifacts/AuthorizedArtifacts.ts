import { Readable } from 'node:stream';
import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ConflictError,
  NotAllowedError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadReadPermission,
  type ArtifactView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { WorkloadRef, WorkloadResource } from '../permissions/resource';
import type {
  AllowedWorkloads,
  WorkloadPermissions,
} from '../permissions/WorkloadPermissions';
import type { Clock } from '../../runtime/Clock';
import type { ExecutionServices } from '../../execution/ExecutionServices';
import { mapLimited } from '../../storage/runFiles/mapLimited';
import { RunFiles } from '../../storage/runFiles/RunFiles';
import { toStoredRun } from '../../storage/runFiles/storedRun';
import type { AttemptSnapshot } from '../workloads/AttemptReader';
import type { AuthorizedWorkloads } from '../workloads/AuthorizedWorkloads';
import { parseRange, type ByteRange } from './byteRange';
import { getServeOptions, type ServeOptions } from './contentTypes';
import { readAll } from '../../storage/artifacts/readAll';
import { listBrowsableFiles, type BrowsableFile } from './listBrowsableFiles';
import { ArtifactReadCache } from './ArtifactReadCache';
import { assertDigest, VerifyingStream } from './VerifyingStream';

/** Files up to this size are checked before the first byte is sent. */
const MAX_BUFFERED_BYTES = 8 * 1024 * 1024;
/** File lists that one request reads at the same time: a run may have hundreds of steps. */
const READ_CONCURRENCY = 8;
/** A user is waiting for the response. */
const TIMEOUT_MS = 30_000;

/** Identifies an attempt. */
export interface AttemptRef extends WorkloadRef {
  attempt: number;
}

/** Identifies a file of an attempt. */
export interface FileRef extends AttemptRef {
  nodeId: string;
  artifact: string;
  /** Path inside a directory artifact. */
  file?: string;
}

/** A file that is ready to send. */
export interface OpenFile {
  serving: ServeOptions;
  /** The name for downloads. */
  fileName: string;
  /** Bytes of the whole file. */
  length: number;
  /** Set if the client asked for a part. */
  range?: ByteRange;
  body: Readable;
}

interface Options {
  workloads: Pick<AuthorizedWorkloads, 'loadAttempt'>;
  permissions: Pick<WorkloadPermissions, 'authorize'>;
  /** The S3 store of an environment. Undefined if none is configured. */
  getArtifactStore(ref: WorkloadRef): ArtifactStore | undefined;
  execution: Pick<ExecutionServices, 'requests' | 'actionStore'>;
  clock: Clock;
}

/** The caller's credentials and abort signal. */
export interface ReadOptions {
  credentials: BackstageCredentials;
  signal: AbortSignal;
}

/** Throws a NotAllowedError if the caller may not read the artifacts of a workload. */
export function assertCanReadArtifacts(
  permitted: AllowedWorkloads,
  workload: WorkloadResource,
): void {
  const { name } = agentWorkloadArtifactReadPermission;
  if (!permitted.includes(workload))
    throw new NotAllowedError(
      `You can't view the artifacts of ${workload.name}. You need the permission ${name}`,
    );
}

/** Serves files to callers who may read the workload and its artifacts. */
export class AuthorizedArtifacts {
  readonly #options: Options;
  readonly #cache: ArtifactReadCache;

  constructor(options: Options) {
    this.#options = options;
    this.#cache = new ArtifactReadCache(options.clock);
  }

  async list(ref: AttemptRef, options: ReadOptions): Promise<ArtifactView[]> {
    const attempt = await this.getReadableAttempt(ref, options.credentials);
    if (!attempt.files) {
      return [];
    }
    const store = this.#getStore(attempt, options.signal);
    const nodeIds = attempt.files.artifacts.map(({ nodeId }) => nodeId);
    const perStep = await mapLimited(
      [...new Set(nodeIds)],
      READ_CONCURRENCY,
      nodeId => this.#listStep(store, attempt, nodeId),
    );
    return perStep.flat().map(toArtifactView);
  }

  /** Rejects with NotFoundError if the step has no such file. */
  async open(
    ref: FileRef,
    options: ReadOptions & { range?: string },
  ): Promise<OpenFile> {
    const attempt = await this.getReadableAttempt(ref, options.credentials);
    const store = this.#getStore(attempt, options.signal);
    const found = await this.#listStep(store, attempt, ref.nodeId);
    const file = found.find(
      entry => entry.artifact === ref.artifact && entry.file === ref.file,
    );
    if (!file) {
      throw new NotFoundError(
        `The step has no file ${[ref.artifact, ref.file]
          .filter(Boolean)
          .join('/')}`,
      );
    }
    if (file.problem) throw new NotFoundError(file.problem);
    const range = parseRange(options.range, file.bytes);
    return {
      serving: getServeOptions(file.contentType),
      fileName: getDownloadName(file),
      length: file.bytes,
      ...(range && { range }),
      body: await this.#openBody(store, file, range, options.signal),
    };
  }

  #listStep(
    store: ArtifactStore,
    attempt: AttemptSnapshot,
    nodeId: string,
  ): Promise<BrowsableFile[]> {
    // A list is outdated as soon as the Workflow's status names other locations.
    const locations = attempt.files?.artifacts
      .filter(artifact => artifact.nodeId === nodeId)
      .map(artifact => artifact.key);
    const key = `list ${attempt.view.workflowUid}/${nodeId} ${locations}`;
    return this.#cache.get(key, toCacheOptions(attempt), () =>
      listBrowsableFiles(
        store,
        attempt,
        nodeId,
        AbortSignal.timeout(TIMEOUT_MS),
      ),
    );
  }

  /** The files that an attempt's steps stored for the backend. */
  async read(
    ref: AttemptRef,
    { credentials, signal }: ReadOptions,
  ): Promise<{ snapshot: AttemptSnapshot; files: RunFiles }> {
    const attempt = await this.getReadableAttempt(ref, credentials);
    return {
      snapshot: attempt,
      files: this.getRunFiles(attempt, signal, this.#cache),
    };
  }

  /** Like `read`, for an attempt that the request has already loaded. */
  getRunFiles(
    attempt: AttemptSnapshot,
    signal: AbortSignal,
    cache?: ArtifactReadCache,
  ): RunFiles {
    const { view, files, resource } = attempt;
    const { workflowUid = '' } = view;
    const run = toStoredRun({
      ...view,
      workflowUid,
      artifacts: files?.artifacts ?? [],
      bucket: files?.bucket,
      request: files?.request,
    });
    const options = {
      ...{ signal, timeoutMs: TIMEOUT_MS, execution: this.#options.execution },
      ...(cache && {
        // Other callers may share this read, so it must not abort with this one.
        signal: AbortSignal.timeout(TIMEOUT_MS),
        readCached: <T>(key: string, read: () => Promise<T>) =>
          cache.get(key, toCacheOptions(attempt), read),
      }),
    };
    return new RunFiles(this.#options.getArtifactStore(resource), run, options);
  }

  /** An attempt whose files the caller may read. */
  async getReadableAttempt(
    ref: AttemptRef,
    credentials: BackstageCredentials,
  ): Promise<AttemptSnapshot> {
    const { permissions, workloads } = this.#options;
    const { readable, permitted } = await permissions.authorize(credentials, {
      readable: agentWorkloadReadPermission,
      permitted: agentWorkloadArtifactReadPermission,
    });
    const attempt = await workloads.loadAttempt(ref, { credentials, readable });
    assertCanReadArtifacts(permitted, attempt.resource);
    return attempt;
  }

  /**
   * Reads small files completely and checks them before it sends anything. Checks large files while it sends them, and
   * cuts them off if the digest differs. Can't check a part of a large file, or a file whose digest nobody recorded.
   */
  async #openBody(
    store: ArtifactStore,
    file: BrowsableFile,
    range: ByteRange | undefined,
    signal: AbortSignal,
  ): Promise<Readable> {
    const { sha256 } = file;
    if (file.bytes <= MAX_BUFFERED_BYTES) {
      const { body } = await store.read(file, { signal });
      const bytes = await readAll(body, file.bytes);
      if (sha256) assertDigest(bytes, sha256);
      else if (bytes.length !== file.bytes)
        throw new ConflictError('Somebody changed this file. Try again');
      const part = range ? bytes.subarray(range.first, range.last + 1) : bytes;
      return Readable.from(part.length > 0 ? [part] : []);
    }
    if (range) {
      const header = `bytes=${range.first}-${range.last}`;
      return (await store.read(file, { signal, range: header })).body;
    }
    const { body } = await store.read(file, { signal });
    if (!sha256) return body;
    const verified = new VerifyingStream(sha256);
    body.on('error', error => verified.destroy(error));
    verified.on('close', () => body.destroy());
    return body.pipe(verified);
  }

  #getStore(attempt: AttemptSnapshot, signal: AbortSignal): ArtifactStore {
    const { store } = this.getRunFiles(attempt, signal);
    if (!store) {
      throw new ServiceUnavailableError(
        'No S3 storage is configured. Set agentWorkloads.artifacts.s3 in app-config',
      );
    }
    return store;
  }
}

function toCacheOptions({ view }: AttemptSnapshot): { isEnded: boolean } {
  return { isEnded: view.finishedAt !== undefined };
}

function toArtifactView(file: BrowsableFile): ArtifactView {
  const { nodeId, step, artifact, bytes, sha256, title, problem } = file;
  const { contentType, view } = getServeOptions(file.contentType);
  return {
    nodeId,
    step,
    artifact,
    ...(file.file !== undefined && { file: file.file }),
    contentType,
    view,
    bytes,
    ...(sha256 && { sha256 }),
    ...(title && { title }),
    ...(problem && { problem, view: 'download' }),
  };
}

function getDownloadName({ file, key }: BrowsableFile): string {
  return (file ?? key).split('/').at(-1) ?? 'artifact';
}
