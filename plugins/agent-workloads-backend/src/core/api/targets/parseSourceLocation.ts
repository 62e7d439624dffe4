import type { Target } from '../../domain/pipeline/target';

type Source = Pick<Target, 'repository' | 'treePath'>;

/** Not `new URL`, which would resolve `..` and hide it. Query and fragment only affect the web page. */
const URL_PATTERN = /^(https?:\/\/[^/?#\s]+|file:\/\/)\/([^?#]*)/i;
/** What follows the repository in the page of a folder or file: on GitHub, GitLab (`-/`) and Gitea (`src/branch`). */
const VIEW_PATTERN =
  /^(?:(?:-\/)?(tree|blob|raw|edit)|(?:src|raw)\/branch)(?:\/|$)/;
const COMMIT_PATTERN = /^[0-9a-f]{40}(\/|$)/;

/** Splits the URL of a repository, folder or file. A `problem` continues the sentence "The source location …". */
export function parseSourceLocation(url: string): Source | { problem: string } {
  const [, origin, path] = URL_PATTERN.exec(url.trim()) ?? [];
  if (origin === undefined || path === undefined)
    return { problem: 'is not an http, https or file URL' };
  if (origin.includes('@')) return { problem: 'contains credentials' };
  const segments = path.split('/').filter(Boolean);
  const decoded = decodePath(segments.join('/'));
  if (decoded === undefined || /[\\\p{Cc}]/u.test(origin + decoded))
    return { problem: 'contains invalid characters' };
  if (/(^|\/)\.\.?(\/|$)/.test(decoded))
    return { problem: 'contains "." or ".." as a folder' };
  if (
    /^https:\/\/(raw\.githubusercontent\.com|bitbucket\.org|dev\.azure\.com)$/i.test(
      origin,
    )
  )
    return {
      problem: 'is not the page of a repository on GitHub, GitLab or Gitea',
    };

  const end = findRepositoryEnd(segments);
  const name = segments.slice(0, end).join('/');
  if (!isRepositoryPath(origin, name))
    return { problem: 'names no repository' };
  const view = decodePath(segments.slice(end).join('/')) ?? '';
  const match = VIEW_PATTERN.exec(view);
  const fullPath = view.slice(match?.[0].length);
  if ((view && !match) || COMMIT_PATTERN.test(fullPath))
    return { problem: 'does not point to a branch' };
  // Backstage derives locations such as `blob/main/api/` on Gitea and older GitLab, where only the slash marks a folder.
  const isFile =
    !path.endsWith('/') &&
    (match?.[1] ? match[1] !== 'tree' : /\/[^/]+\.ya?ml$/.test(fullPath));
  return {
    repository: `${origin.toLowerCase()}/${name.replace(/\.git$/, '')}`,
    treePath:
      isFile || /\/catalog-info\.ya?ml$/.test(fullPath)
        ? fullPath.replace(/\/[^/]*$/, '')
        : fullPath,
  };
}

/** GitLab has subgroups, and a host may serve Git below a path. So only the first view marks the end. */
function findRepositoryEnd(segments: readonly string[]): number {
  const findFrom = (pattern: RegExp) =>
    segments.findIndex(
      (_, i) => i >= 2 && pattern.test(segments.slice(i).join('/')),
    );
  const ends = [
    findFrom(/^-\//),
    findFrom(/^(tree|blob|raw|edit|src\/(branch|commit|tag))\//),
  ];
  return ends.find(index => index >= 0) ?? segments.length;
}

/** Hand-written locations often lack the organization, or `tree/BRANCH` before a folder. */
function isRepositoryPath(origin: string, path: string): boolean {
  const depth = path.split('/').length;
  if (origin.toLowerCase() === 'https://github.com') return depth === 2;
  return depth >= 2 && !/^[^/]+\/(-$|(tree|blob)\/)|\.ya?ml$/.test(path);
}

function decodePath(path: string): string | undefined {
  try {
    return decodeURIComponent(path);
  } catch {
    return undefined;
  }
}
