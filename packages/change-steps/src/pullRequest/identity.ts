import { createHash } from 'node:crypto';
import type { Request } from '../files';

const MAX_KEYS = 60;
const KEYS_PER_LINE = 6;
export const DEFAULT_BRANCH_PREFIX = 'agent-workloads/';

/** The step stores nothing. It finds earlier work by keys that it leaves in the commit and in the description. */
export interface Identity {
  /** Named after the patch, so that the server lets only one of two simultaneous workloads create it. */
  newBranch: string;
  /** In the order in which they are searched. */
  keys: Record<'run' | 'workload' | 'series' | 'patch' | 'request', string> & {
    batch?: string;
  };
  /** Of the description alone. Released versions wrote it, and didn't record the requester. */
  legacyKey: string;
}

export const hash = (...parts: unknown[]): string =>
  createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 12);

/** How the branches of a component start. New ones use the first. */
export function listBranchPrefixes(
  { target }: Request,
  baseBranch: string,
  prefix: string | undefined,
): string[] {
  const name = target.entityRef.replace(/.*\//, '').replace(/\W+/g, '-');
  const id = hash(target.entityRef, baseBranch).slice(0, 6);
  const starts = new Set([
    prefix || DEFAULT_BRANCH_PREFIX,
    DEFAULT_BRANCH_PREFIX,
  ]);
  return [...starts].map(start => `${start}${name}-${id}-`);
}

export function identifyChange(
  request: Request,
  change: { baseBranch: string; patchSha256: string; branchPrefix?: string },
): Identity {
  const { target, jobId, series = jobId, attempt, objective, batch } = request;
  const { baseBranch, patchSha256 } = change;
  const component = hash(target.entityRef, baseBranch);
  const [prefix] = listBranchPrefixes(request, baseBranch, change.branchPrefix);
  return {
    newBranch: `${prefix}${patchSha256.slice(0, 8)}`,
    keys: {
      run: hash(component, 'run', series, jobId, attempt, patchSha256),
      workload: hash(component, 'workload', series, jobId),
      series: hash(component, 'series', series),
      ...(batch && { batch: hash(component, 'batch', batch) }),
      patch: hash(component, 'patch', patchSha256),
      request: hash(component, 'request', objective, request.requester ?? ''),
    },
    legacyKey: hash(component, 'prompt', objective),
  };
}

/** Only the last list counts, because users' text comes before ours. */
export function parseKeys(text: string): string[] {
  const lists = text.match(/(Agent-Workloads-Keys:( [0-9a-f]{12})+\n?)+/g);
  return lists?.at(-1)?.match(/[0-9a-f]{12}/g) ?? [];
}

/** Keeps the `earlier` keys, so that the workloads that wrote them still find their pull request. */
export function mergeKeys(
  { keys, legacyKey }: Identity,
  earlier: readonly string[] = [],
): string[] {
  // From now on, only this requester finds it by its description.
  const kept = earlier.filter(key => key !== legacyKey);
  return [...new Set([...Object.values(keys), ...kept])].slice(0, MAX_KEYS);
}

export function formatKeys(keys: string[], perLine = KEYS_PER_LINE): string {
  return Array.from({ length: Math.ceil(keys.length / perLine) }, (_, line) => {
    const part = keys.slice(line * perLine, (line + 1) * perLine);
    return `Agent-Workloads-Keys: ${part.join(' ')}`;
  }).join('\n');
}
