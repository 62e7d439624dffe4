import { posix } from 'node:path';
import { Readable } from 'node:stream';
import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ConflictError,
  InputError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadReadPermission,
  type ArtifactQuery,
  type ArtifactView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Range } from 'range-parser';
import type { WorkloadRef, WorkloadResource } from '../permissions/resource';
import type { AllowedWorkloads } from '../permissions/WorkloadPermissions';
import { mapLimited } from '../../storage/runFiles/mapLimited';
import { RunFiles } from '../../storage/runFiles/RunFiles';
import { toStoredRun } from '../../storage/runFiles/storedRun';
import type { AttemptSnapshot } from '../read/AttemptReader';
import { loadAttempt } from '../read/loadAttempt';
import { parseRange } from './byteRange';
import {
  getServeOptions,
  guessContentType,
  type ServeOptions,
} from './contentTypes';
import { readAll } from '../../storage/artifacts/readAll';
import {
  type BrowsableFile,
  listBrowsableFiles,
  MAX_FILES,
} from './listBrowsableFiles';
import type { ArtifactReadCache } from './ArtifactReadCache';
import { withBoundDigests } from './withBoundDigests';
import { assertDigest, VerifyingStream } from './VerifyingStream';
import type { CallContext } from '../callers/CallerResolver';
import type { ArtifactServices } from './services';
import {
  describeUnreadArtifact,
  NOT_IN_BUCKET,
} from './describeUnreadArtifact';
import { isLogArtifact } from '../../domain/run/stepLog';
import { addPackedFiles } from './addPackedFiles';
import { noteSharedKeys } from './noteSharedKeys';
import { isArchive, readArchive, type ArchiveContents } from './readArchive';
import { toArtifactView } from './toArtifactView';
import { getAttemptMask, withMaskedSteps } from '../read/getAttemptMask';
import { maskFile } from './maskFile';
import { RUN_KINDS } from '../../domain/run/runKind';

/** Files up to this size are checked before the first byte is sent. */
const MAX_BUFFERED_BYTES = 8 * 1024 * 1024;
/** File lists that one request reads at the same time: a run may have hundreds of steps. */
const READ_CONCURRENCY = 8;
/** A user is waiting for the response. */
const TIMEOUT_MS = 15_000;
const NO_CONTENT = {
  contentType: 'application/octet-stream',
  view: 'download',
} as const;

/** Identifies an attempt. */
export interface AttemptRef extends WorkloadRef {
  attempt: number;
}

/** Identifies a file of an attempt. */
export interface FileRef extends AttemptRef {
  nodeId: string;
  artifact: string;
  /** Path inside a directory artifact or an archive. */
  file?: string;
}

type StepArtifact = Pick<FileRef, 'nodeId' | 'artifact'>;

/** A file that is ready to send. */
export interface OpenFile {
  serving: ServeOptions;
  /** The name for downloads. */
  fileName: string;
  /** Bytes of the whole file. */
  length: number;
  /** Set if the client asked for a part. */
  range?: Range;
  body: Readable;
}

/** The caller's credentials and abort signal. */
export interface ReadOptions {
  credentials: BackstageCredentials;
  signal: AbortSignal;
}

export type ReadContext<Services> = Services & ReadOptions;

/** Throws a NotAllowedError if the caller may not read the artifacts of a workload. */
export function assertCanReadArtifacts(
  permitted: AllowedWorkloads,
  workload: WorkloadResource,
): void {
  permitted.assertAllowed(workload, `read the files of ${workload.name}`);
}

export async function listArtifacts(
  context: ReadContext<ArtifactServices>,
  ref: AttemptRef,
  query?: ArtifactQuery,
): Promise<ArtifactView[]> {
  const attempt = await getReadableAttempt(context, ref);
  return listAttemptArtifacts(context, attempt, query);
}

/** Like `listArtifacts`, for an attempt that the request has already loaded with `getReadableAttempt`. */
export async function listAttemptArtifacts(
  context: ReadContext<ArtifactServices>,
  attempt: AttemptSnapshot,
  query?: ArtifactQuery,
): Promise<ArtifactView[]> {
  const views = await describeArtifacts(context, attempt, query);
  return withMaskedSteps(context, attempt, views);
}

async function describeArtifacts(
  context: ReadContext<ArtifactServices>,
  attempt: AttemptSnapshot,
  { unpack = true, ...only }: ArtifactQuery = {},
): Promise<ArtifactView[]> {
  if (!attempt.files) {
    return [];
  }
  const { artifacts, trace, argoUrl } = attempt.files;
  const usesConnection = attempt.kind?.usesConnection;
  const isSelected = ({ nodeId, artifact }: StepArtifact) =>
    nodeId === (only.nodeId ?? nodeId) &&
    artifact === (only.artifact ?? artifact);
  // The pipelines of environments declare optional artifacts that most runs don't write.
  const unread = (trace?.unreadArtifacts ?? [])
    .filter(
      ({ isLog, reason }) =>
        !isLog && (reason === 'elsewhere' || usesConnection),
    )
    .filter(isSelected)
    .map(artifact => ({
      ...describeUnreadArtifact(artifact, argoUrl),
      ...NO_CONTENT,
    }));
  if (artifacts.length === 0 && (usesConnection || unread.length > 0))
    return unread;
  const store = getStore(context, attempt);
  const { files: all, cut } = await listStoredFiles(
    context,
    store,
    attempt,
    only.nodeId,
  );
  const files = all.filter(isSelected);
  const listed = new Set(files.map(file => `${file.nodeId}/${file.artifact}`));
  const missing = artifacts
    .filter(artifact => artifact.isPlain && !isLogArtifact(artifact))
    .filter(isSelected)
    .filter(
      ({ nodeId, artifact }) =>
        !listed.has(`${nodeId}/${artifact}`) && !cut.has(nodeId),
    )
    .map(({ nodeId, step, artifact }) => ({
      nodeId,
      step,
      artifact,
      problem: NOT_IN_BUCKET,
      ...NO_CONTENT,
    }));
  const views = unpack
    ? await addPackedFiles(files, {
        store,
        signal: context.signal,
        readCached: (key, read) =>
          context.artifactCache.get(
            `archive ${attempt.workloadUid} ${key}`,
            toCacheOptions(attempt),
            read,
          ),
      })
    : files.map(toArtifactView);
  return [...noteSharedKeys(views, attempt), ...missing, ...unread];
}

/** Rejects with NotFoundError if the step has no such file. */
export async function openArtifact(
  context: ReadContext<ArtifactServices>,
  ref: FileRef,
  { range: rangeHeader, masked }: { range?: string; masked?: boolean },
): Promise<OpenFile> {
  const attempt = await getReadableAttempt(context, ref);
  if (!masked) return openExactFile(context, attempt, ref, rangeHeader);
  // The mask can't recognize a secret that is cut, so it gets the whole file.
  const mask = await getAttemptMask(context, attempt);
  const file = await openExactFile(context, attempt, ref, undefined);
  if (file.length > MAX_BUFFERED_BYTES) {
    file.body.destroy();
    throw new InputError(
      `${file.fileName} is too large to mask. Download it instead`,
    );
  }
  const content = maskFile(await readAll(file.body, file.length), mask);
  const range = parseRange(rangeHeader, content.length);
  return {
    ...file,
    length: content.length,
    range,
    body: toBody(content, range),
  };
}

async function openExactFile(
  context: ReadContext<ArtifactServices>,
  attempt: AttemptSnapshot,
  ref: FileRef,
  rangeHeader: string | undefined,
): Promise<OpenFile> {
  const store = getStore(context, attempt);
  const { files } = await listStoredFiles(context, store, attempt, ref.nodeId);
  const own = files.filter(({ artifact }) => artifact === ref.artifact);
  const file = own.find(entry => entry.file === ref.file);
  if (!file) {
    const archive = own.find(isArchive);
    if (!archive) throw new NotFoundError(describeMissingFile(ref));
    const contents = await readArchive(store, archive, context.signal);
    return openPackedFile(contents, ref, rangeHeader);
  }
  if (file.problem) throw new NotFoundError(file.problem);
  const range = parseRange(rangeHeader, file.bytes);
  return {
    serving: getServeOptions(file.contentType),
    fileName: posix.basename(file.file ?? file.key),
    length: file.bytes,
    ...(range && { range }),
    body: await openBody(store, file, range, context.signal),
  };
}

function openPackedFile(
  { files, problem }: ArchiveContents,
  ref: FileRef,
  rangeHeader: string | undefined,
): OpenFile {
  const packed = files.find(({ file }) => file === ref.file);
  if (!packed)
    throw new NotFoundError(
      problem
        ? `${ref.file} can't be read from the archive ${ref.artifact}. ${problem}`
        : describeMissingFile(ref),
    );
  if (packed.problem) throw new NotFoundError(packed.problem);
  const { file, content } = packed;
  const range = parseRange(rangeHeader, content.length);
  return {
    serving: getServeOptions(guessContentType(file)),
    fileName: posix.basename(file),
    length: content.length,
    ...(range && { range }),
    body: toBody(content, range),
  };
}

function describeMissingFile({ artifact, file }: FileRef): string {
  return `The step has no file ${[artifact, file].filter(Boolean).join('/')}`;
}

/** The files of one step, or of all. `cut` has the IDs of the steps that stored more. */
async function listStoredFiles(
  context: ReadContext<ArtifactServices>,
  store: ArtifactStore,
  attempt: AttemptSnapshot,
  onlyNodeId: string | undefined,
): Promise<{ files: BrowsableFile[]; cut: Set<string> }> {
  const { artifactCache } = context;
  const steps = Map.groupBy(
    (attempt.files?.artifacts ?? []).filter(
      artifact =>
        artifact.nodeId === (onlyNodeId ?? artifact.nodeId) &&
        !isLogArtifact(artifact),
    ),
    ({ nodeId }) => nodeId,
  );
  // Other callers may share a read, so it must not abort with this one.
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const perStep = await mapLimited(
    [...steps],
    READ_CONCURRENCY,
    ([nodeId, artifacts]) => {
      // A list is outdated as soon as the Workflow's status names other locations.
      const locations = artifacts.map(artifact => artifact.key);
      const key = `list ${attempt.workloadUid}/${attempt.view.attempt}/${attempt.view.workflowUid}/${nodeId} ${locations}`;
      return artifactCache.get(key, toCacheOptions(attempt), () =>
        listBrowsableFiles(store, attempt, artifacts, signal),
      );
    },
  );
  return {
    files: await withBoundDigests(
      perStep.flat(),
      attempt,
      getRunFiles(context, attempt, artifactCache),
    ),
    cut: new Set(perStep.flatMap(step => step[MAX_FILES]?.nodeId ?? [])),
  };
}

/** The files that an attempt's steps stored for the backend. */
export async function readRunFiles(
  context: ReadContext<ArtifactServices>,
  ref: AttemptRef,
): Promise<{ snapshot: AttemptSnapshot; files: RunFiles }> {
  const attempt = await getReadableAttempt(context, ref);
  return {
    snapshot: attempt,
    files: getRunFiles(context, attempt, context.artifactCache),
  };
}

/** Like `readRunFiles`, for an attempt that the request has already loaded. */
export function getRunFiles(
  context: Omit<
    ReadContext<Pick<ArtifactServices, 'execution' | 'getArtifactStore'>>,
    'credentials'
  >,
  attempt: AttemptSnapshot,
  cache?: ArtifactReadCache,
): RunFiles {
  const { view, files, resource } = attempt;
  const { workflowUid = '' } = view;
  const run = toStoredRun({
    ...view,
    workflowUid,
    kind: attempt.kind ?? RUN_KINDS.environment,
    artifacts: files?.artifacts ?? [],
    bucket: files?.bucket,
    request: files?.request,
    trace: files?.trace,
  });
  const options = {
    signal: context.signal,
    timeoutMs: TIMEOUT_MS,
    execution: context.execution,
    ...(cache && {
      // Other callers may share this read, so it must not abort with this one.
      signal: AbortSignal.timeout(TIMEOUT_MS),
      readCached: <T>(key: string, read: () => Promise<T>) =>
        cache.get(key, toCacheOptions(attempt), read),
    }),
  };
  return new RunFiles(context.getArtifactStore(resource), run, options);
}

/** An attempt whose files the caller may read. */
export async function getReadableAttempt(
  context: CallContext<ArtifactServices>,
  ref: AttemptRef,
): Promise<AttemptSnapshot> {
  const { readable, permitted } = await context.permissions.authorize(
    context.credentials,
    {
      readable: agentWorkloadReadPermission,
      permitted: agentWorkloadArtifactReadPermission,
    },
  );
  const attempt = await loadAttempt(context, ref, readable);
  assertCanReadArtifacts(permitted, attempt.resource);
  return attempt;
}

/**
 * Reads small files completely and checks them before it sends anything. Checks large files while it sends them, and
 * cuts them off if the digest differs. Can't check a part of a large file, or a file whose digest nobody recorded.
 */
async function openBody(
  store: ArtifactStore,
  file: BrowsableFile,
  range: Range | undefined,
  signal: AbortSignal,
): Promise<Readable> {
  const { sha256 } = file;
  if (file.bytes <= MAX_BUFFERED_BYTES) {
    const { body } = await store.read(file, { signal });
    const bytes = await readAll(body, file.bytes);
    if (sha256) assertDigest(bytes, sha256);
    else if (bytes.length !== file.bytes)
      throw new ConflictError('Somebody changed this file. Try again');
    return toBody(bytes, range);
  }
  if (range) {
    const header = `bytes=${range.start}-${range.end}`;
    return (await store.read(file, { signal, range: header })).body;
  }
  const { body } = await store.read(file, { signal });
  if (!sha256) return body;
  const verified = new VerifyingStream(sha256);
  body.on('error', error => verified.destroy(error));
  verified.on('close', () => body.destroy());
  return body.pipe(verified);
}

function toBody(bytes: Buffer, range: Range | undefined): Readable {
  const part = range ? bytes.subarray(range.start, range.end + 1) : bytes;
  return Readable.from(part.length > 0 ? [part] : []);
}

function getStore(
  context: ReadContext<ArtifactServices>,
  attempt: AttemptSnapshot,
): ArtifactStore {
  const { store } = getRunFiles(context, attempt);
  if (!store) {
    throw new ServiceUnavailableError(
      'No S3 storage is configured. Set agentWorkloads.artifacts.s3 in app-config',
    );
  }
  return store;
}

function toCacheOptions({ view, kind }: AttemptSnapshot): {
  isEnded: boolean;
} {
  // Argo can delete a team's artifacts after the run, and a retry overwrites them.
  return {
    isEnded: view.finishedAt !== undefined && !kind?.usesConnection,
  };
}
