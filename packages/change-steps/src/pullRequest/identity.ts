import { createHash } from 'node:crypto';
import type { Request } from '../files';
import { findFolder } from '../source/splitTreePath';

const MAX_KEYS = 60;
const MAX_SHARED_KEYS = 240;
const KEYS_PER_LINE = 6;
export const DEFAULT_BRANCH_PREFIX = 'agent-workloads/';
/** Commits from 0.3.0 and earlier don't name their base branch, so only a rename of these is recognized. */
export const USUAL_BASE_BRANCHES = ['main', 'master'];

/** The step stores nothing. It finds earlier work by keys that it leaves in the commit and in the description. */
export interface Identity {
  /** Named after the folder and the patch, so that the server lets only one of two simultaneous workloads create it. */
  newBranch: string;
  /** In the order in which they are searched. */
  keys: Record<'run' | 'workload' | 'series' | 'patch' | 'request', string> & {
    batch?: string;
  };
  /** Of the description alone. Released versions wrote it, and didn't record the requester. */
  legacyKey: string;
  /** The same for every change of the component. */
  componentKey: string;
  /** The same for every component with this folder and patch. */
  diffKey: string;
  /** The `keys` that it had if the base branch was renamed from `name`. */
  getFormerKeys(name: string): Identity['keys'];
}

export const hash = (...parts: unknown[]): string =>
  createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 12);

/** Marks a pull request whose diff was approved for several components. */
export const SHARED_KEY = hash('shared');

export const toComponentKey = ({ target }: Request): string =>
  hash(target.entityRef);

const toSlug = (path: string): string =>
  path.replace(/.*\//, '').replace(/\W+/g, '-');

export const listBranchRoots = (prefix: string | undefined): string[] => [
  ...new Set([prefix || DEFAULT_BRANCH_PREFIX, DEFAULT_BRANCH_PREFIX]),
];

/** How the branches of a component's folder start. New ones use the first. */
export function listBranchPrefixes(
  { target }: Request,
  baseBranch: string,
  prefix: string | undefined,
): string[] {
  const folder = findFolder(target, baseBranch);
  const names = new Set([
    `${toSlug(folder).slice(0, 63) || 'change'}-${hash(folder).slice(0, 6)}-`,
    // 0.3.0 and earlier named branches after the component.
    ...[baseBranch, ...USUAL_BASE_BRANCHES].map(base => {
      const id = hash(target.entityRef, base).slice(0, 6);
      return `${toSlug(target.entityRef)}-${id}-`;
    }),
  ]);
  return listBranchRoots(prefix).flatMap(root =>
    [...names].map(name => root + name),
  );
}

export function identifyChange(
  request: Request,
  change: { baseBranch: string; patchSha256: string; branchPrefix?: string },
): Identity {
  const { target, jobId, series = jobId, attempt, objective, batch } = request;
  const { baseBranch, patchSha256 } = change;
  const [prefix] = listBranchPrefixes(request, baseBranch, change.branchPrefix);
  const diffKey = hash(findFolder(target, baseBranch), baseBranch, patchSha256);
  const getKeys = (base: string): Identity['keys'] => {
    const component = hash(target.entityRef, base);
    return {
      run: hash(component, 'run', series, jobId, attempt, patchSha256),
      workload: hash(component, 'workload', series, jobId),
      series: hash(component, 'series', series),
      ...(batch && { batch: hash(component, 'batch', batch) }),
      patch: hash(component, 'patch', patchSha256),
      request: hash(component, 'request', objective, request.requester ?? ''),
    };
  };
  return {
    newBranch: `${prefix}${diffKey.slice(0, 8)}`,
    keys: getKeys(baseBranch),
    legacyKey: hash(hash(target.entityRef, baseBranch), 'prompt', objective),
    componentKey: toComponentKey(request),
    diffKey,
    getFormerKeys: getKeys,
  };
}

/** Only the last list counts, because users' text comes before ours. */
export function parseKeys(text: string): string[] {
  const lists = text.match(/(Agent-Workloads-Keys:( [0-9a-f]{12})+\n?)+/g);
  return lists?.at(-1)?.match(/[0-9a-f]{12}/g) ?? [];
}

/** Keeps the `earlier` keys, so that the workloads that wrote them still find their pull request. */
export function mergeKeys(
  { keys, legacyKey, componentKey, diffKey }: Identity,
  earlier: readonly string[] = [],
  isShared = false,
): string[] {
  const own = [...Object.values(keys), componentKey, diffKey];
  // The other components haven't approved the new diff, and must not overwrite it with a third.
  if (!isShared && earlier.includes(SHARED_KEY)) return own;
  if (isShared) own.push(SHARED_KEY);
  // From now on, only this requester finds it by its description.
  const kept = earlier.filter(key => key !== legacyKey);
  return [...new Set([...own, ...kept])].slice(
    0,
    isShared ? MAX_SHARED_KEYS : MAX_KEYS,
  );
}

export function formatKeys(keys: string[], perLine = KEYS_PER_LINE): string {
  return Array.from({ length: Math.ceil(keys.length / perLine) }, (_, line) => {
    const part = keys.slice(line * perLine, (line + 1) * perLine);
    return `Agent-Workloads-Keys: ${part.join(' ')}`;
  }).join('\n');
}
