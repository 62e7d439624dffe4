import { posix } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { readText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { UrlReaderService } from '@backstage/backend-plugin-api';
import type { Config } from '@backstage/config';
import {
  assertError,
  InputError,
  ServiceUnavailableError,
} from '@backstage/errors';
import { MAX_BYTES } from '../manifests';
import { GitHostApi, type OpenPullRequest } from './GitHostApi';
import { Proposals } from './Proposals';
import type { ReadContext } from './ReadContext';
import type { Repository } from './resolveRepository';
import { WriteBudget } from './WriteBudget';

/** Text files by their path. */
export type Files = ReadonlyMap<string, string>;
export type FileFilter = (path: string, size: number) => boolean;

/** Where an environment has its files in a repository of its own. */
export const ROOT_FILE =
  /^([^/]+|company\/[kK]ustomization[^/]*|pipelines\/([^/]+\/)?[^/]+|(services\/[^/]+|extra)\/[^/]+)$/;

const MAX_WANTED_BYTES = 20_000_000;
/** Of the files that are kept for other tasks. A task that needs another one downloads the commit again. */
const MAX_SPARE_BYTES = 40_000_000;
const MAX_REPOSITORIES = 4;
/** GitHub asks for at least a minute, and for longer pauses after that. Together, they outlast a limit per hour. */
const WAIT_MINUTES = [1, 2, 4, 8, 16, 32];

interface Snapshot {
  commit: string;
  /** Of all files. */
  sizes: Map<string, number>;
  contents: Map<string, Buffer>;
}

/** Whether a file may be needed for any environment, pipeline or Argo namespace. */
function isWorthKeeping({ folder = 'environments' }: Repository, path: string) {
  const prefix = posix.join(folder, '/').replace(/^\.?\//, '');
  return (
    /(\.ya?ml|\.md|\/Kustomization)$/.test(path) &&
    (path.startsWith(prefix) ||
      /^(environments|bases\/argo-namespace)\//.test(path) ||
      ROOT_FILE.test(path))
  );
}

/** A pull request edits manifests, so they must be exact. Other files are only compared, and needn't be text. */
function decodeFile(path: string, bytes: Buffer): string {
  const read = readText(bytes);
  if ('text' in read) return read.text;
  if (path === 'catalog-info.yaml' || !/(\.ya?ml|Kustomization)$/.test(path))
    return bytes.toString();
  throw new InputError(
    `No pull request was opened, because ${path} in the repository can't be read: ${read.problem}`,
  );
}

/** Reads GitOps repositories. It downloads each commit once, because GitLab.com allows five downloads a minute. */
export class RepositoryReader {
  readonly writes = new WriteBudget();
  readonly proposals = new Proposals();
  readonly #reader: UrlReaderService;
  readonly #api: GitHostApi;
  readonly #snapshots = new Map<string, Promise<Snapshot | undefined>>();

  constructor(config: Config, reader: UrlReaderService) {
    this.#reader = reader;
    this.#api = new GitHostApi(config);
  }

  async readFiles(
    repository: Repository,
    isWanted: FileFilter,
    ctx: ReadContext,
  ): Promise<Files> {
    const { sizes, contents } = await askHost(repository, ctx, () =>
      this.#takeTurn(repository, isWanted, ctx.signal),
    );
    const wanted = [...sizes].filter(([path, size]) => isWanted(path, size));
    if (wanted.some(([path]) => !contents.has(path))) {
      const [largest] = wanted.sort(([, a], [, b]) => b - a);
      throw new InputError(
        `No pull request was opened, because the files that it needs from ${
          repository.url
        } have more than ${MAX_WANTED_BYTES / 1e6} MB. The largest is ${
          largest?.[0]
        }`,
      );
    }
    return new Map(
      wanted.map(([path]) => [
        path,
        decodeFile(path, contents.get(path) ?? Buffer.alloc(0)),
      ]),
    );
  }

  listOpenPullRequests(
    repository: Repository,
    ctx: ReadContext,
  ): Promise<OpenPullRequest[]> {
    return askHost(repository, ctx, () =>
      this.#api.listOpenPullRequests(repository, ctx.signal),
    );
  }

  /** Tasks read a repository one after the other, so that they share a download. */
  #takeTurn(
    repository: Repository,
    isWanted: FileFilter,
    signal?: AbortSignal,
  ): Promise<Snapshot> {
    const key = `${repository.url} ${repository.branch}`;
    const before = this.#snapshots.get(key) ?? Promise.resolve(undefined);
    const snapshot = before.then(known =>
      this.#download(repository, isWanted, known, signal),
    );
    this.#snapshots.delete(key);
    this.#snapshots.set(
      key,
      snapshot.catch(() => before),
    );
    for (const old of [...this.#snapshots.keys()].slice(0, -MAX_REPOSITORIES))
      this.#snapshots.delete(old);
    return snapshot;
  }

  /**
   * Asks for the whole repository, because a host answers 404 both for a folder that doesn't exist yet and for a repository
   * that Backstage may not read.
   */
  async #download(
    repository: Repository,
    isWanted: FileFilter,
    known?: Snapshot,
    signal?: AbortSignal,
  ): Promise<Snapshot> {
    const isEnough = [...(known?.sizes ?? [])].every(
      ([path, size]) => !isWanted(path, size) || known?.contents.has(path),
    );
    const sizes = new Map<string, number>();
    let wantedBytes = 0;
    let spareBytes = 0;
    const filter = (path: string, { size = 0 } = {}) => {
      sizes.set(path, size);
      if (isWanted(path, size)) {
        wantedBytes += size;
        return wantedBytes <= MAX_WANTED_BYTES;
      }
      if (size > MAX_BYTES || !isWorthKeeping(repository, path)) return false;
      spareBytes += size;
      return spareBytes <= MAX_SPARE_BYTES;
    };
    try {
      const response = await this.#reader.readTree(
        await this.#api.getTreeUrl(repository, signal),
        { signal, filter, etag: isEnough ? known?.commit : undefined },
      );
      const contents = new Map<string, Buffer>();
      // The reader gives an empty array for an empty file.
      for (const { path, content } of await response.files())
        contents.set(path, Buffer.from(await content()));
      return { commit: response.etag, sizes, contents };
    } catch (error) {
      assertError(error);
      if (known && error.name === 'NotModifiedError') return known;
      throw error;
    }
  }
}

/** Waits for a rate limit, and explains any other failure. */
async function askHost<T>(
  { url, branch }: Repository,
  { logger, signal, unattended }: ReadContext,
  ask: () => Promise<T>,
): Promise<T> {
  const waits = unattended ? [] : [...WAIT_MINUTES];
  for (;;) {
    try {
      return await ask();
    } catch (error) {
      assertError(error);
      if (/(,|status) 5\d\d\b/.test(error.message))
        throw new ServiceUnavailableError(
          `No pull request was opened, because the host of ${url} has failed. Try again later. ${error.message}`,
        );
      if (!/rate limit|, 429 /i.test(error.message))
        throw new InputError(
          `Can't read ${url}${
            branch ? ` at the branch ${branch}` : ''
          }, so no pull request was opened. ${advise(error)} ${error.message}`,
        );
      const minutes = waits.shift();
      if (!minutes)
        throw new ServiceUnavailableError(
          `No pull request was opened, because Backstage has reached the rate limit of ${url}. Try again later`,
        );
      logger.warn(`Waiting ${minutes} min for the rate limit of ${url}`);
      await pause(minutes * 60_000, undefined, { signal });
    }
  }
}

/** GitHub's secondary rate limit can be a 403 with quota left, which Backstage's reader doesn't mark. */
function advise({ message }: Error): string {
  return /(,|status) 403\b/.test(message)
    ? "Either Backstage's integration may not read it, or the host limits its requests for now. Try again in a few minutes, and then check the integration's permissions."
    : "Check that it has a commit, and that Backstage's integration may read it.";
}

/** The files of a folder, by their path in it. */
export function selectFolder(files: Files, folder: string): Files {
  const prefix = folder ? `${folder}/` : '';
  return new Map(
    [...files]
      .filter(([path]) => path.startsWith(prefix))
      .map(([path, text]) => [path.slice(prefix.length), text]),
  );
}
