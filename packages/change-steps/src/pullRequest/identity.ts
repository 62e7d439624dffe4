import { createHash } from 'node:crypto';
import type { Request } from '../files';

const MAX_KEYS = 60;

/** The step stores nothing. It finds earlier work by keys that it leaves in the commit and in the description. */
export interface Identity {
  /** All branches of the component start with this. */
  branchPrefix: string;
  /** Named after the patch, so that the server lets only one of two simultaneous workloads create it. */
  newBranch: string;
  keys: Record<'run' | 'workload' | 'series' | 'prompt' | 'patch', string>;
}

export const hash = (...parts: unknown[]): string =>
  createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 12);

export function identifyChange(
  { target, series, jobId, attempt, objective }: Request & { series: string },
  { baseBranch, patchSha256 }: { baseBranch: string; patchSha256: string },
): Identity {
  const component = hash(target.entityRef, baseBranch);
  const name = target.entityRef.replace(/.*\//, '').replace(/\W+/g, '-');
  const branchPrefix = `agent-workloads/${name}-${component.slice(0, 6)}-`;
  return {
    branchPrefix,
    newBranch: `${branchPrefix}${patchSha256.slice(0, 8)}`,
    keys: {
      run: hash(component, 'run', series, jobId, attempt, patchSha256),
      workload: hash(component, 'workload', series, jobId),
      series: hash(component, 'series', series),
      prompt: hash(component, 'prompt', objective),
      patch: hash(component, 'patch', patchSha256),
    },
  };
}

/** Only the last list counts, because users' text comes before ours. */
export function parseKeys(text: string): string[] {
  const lists = [
    ...text.matchAll(/Agent-Workloads-Keys:((?: [0-9a-f]{12})+)/g),
  ];
  return lists.at(-1)?.[1]?.trim().split(' ') ?? [];
}

/** Keeps the keys in `earlierText`, so that the workloads that wrote them still find their pull request. */
export function formatKeys({ keys }: Identity, earlierText = ''): string {
  const all = new Set([...Object.values(keys), ...parseKeys(earlierText)]);
  return `Agent-Workloads-Keys: ${[...all].slice(0, MAX_KEYS).join(' ')}`;
}

/** Finds the branch or pull request that already has this change, preferring the workload's own. */
export function findEarlier<T extends { branch: string; description: string }>(
  { branchPrefix, newBranch, keys }: Identity,
  candidates: T[],
): T | undefined {
  const ours = candidates.filter(one => one.branch.startsWith(branchPrefix));
  const matches = Object.values(keys).flatMap(key =>
    ours.filter(one => parseKeys(one.description).includes(key)),
  );
  return matches[0] ?? ours.find(one => one.branch === newBranch);
}
