import type { UrlReaderService } from '@backstage/backend-plugin-api';
import { InputError, assertError } from '@backstage/errors';
import type { Repository } from './resolveRepository';

/** Text files by their path. */
export type Files = ReadonlyMap<string, string>;

const MAX_BYTES = 20_000_000;

/** Backstage's readers decode an address, and then take what follows a slash in the branch's name for a folder. */
async function toTreeUrl(
  { url, branch, gitlab }: Repository,
  signal?: AbortSignal,
): Promise<string> {
  if (!branch) return url;
  if (!gitlab)
    return `${url}/tree/${encodeURIComponent(encodeURIComponent(branch))}`;
  const response = await fetch(
    `${gitlab.apiUrl}/repository/branches/${encodeURIComponent(branch)}`,
    {
      headers: gitlab.token ? { authorization: `Bearer ${gitlab.token}` } : {},
      signal,
    },
  );
  if (!response.ok)
    throw new Error(`GitLab answered with status ${response.status}`);
  const { commit }: { commit: { id: string } } = await response.json();
  return `${url}/-/tree/${commit.id}`;
}

/**
 * Reads the files that `isWanted` selects. It asks for the whole repository, because a host answers 404 both for a folder
 * that doesn't exist yet and for a repository that Backstage may not read.
 */
export async function readRepository(
  reader: UrlReaderService,
  repository: Repository,
  isWanted: (path: string) => boolean,
  signal?: AbortSignal,
): Promise<Files> {
  const { url, branch } = repository;
  let bytes = 0;
  try {
    const response = await reader.readTree(
      await toTreeUrl(repository, signal),
      {
        signal,
        filter(path, info) {
          if (!isWanted(path)) return false;
          bytes += info?.size ?? 0;
          return bytes <= MAX_BYTES;
        },
      },
    );
    const files = new Map<string, string>();
    for (const { path, content } of await response.files())
      files.set(path, (await content()).toString());
    if (bytes > MAX_BYTES)
      throw new Error(
        `The environment's files have more than ${MAX_BYTES / 1e6} MB`,
      );
    return files;
  } catch (error) {
    assertError(error);
    throw new InputError(
      `Can't read ${url}${
        branch ? ` at the branch ${branch}` : ''
      }, so no pull request was opened. Check that it has a commit, and that Backstage's integration may read it. ${
        error.message
      }`,
    );
  }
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
