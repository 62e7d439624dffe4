import type { Connection } from '../../domain/pipeline/connected/Connection';
import { listsClusterTemplates } from '../../domain/pipeline/connected/listedTemplates';
import type { ConnectionPattern } from '../../domain/pipeline/connected/patterns';
import {
  type AccessProblem,
  type CacheState,
  NOT_LISTED,
} from '../storedObjects';
import type { CachedKind, ResolvedNamespace } from './ResolvedNamespace';

/** What a cluster's watches know about namespaces. */
interface NamespaceFacts extends Record<
  Exclude<CachedKind, 'schedules' | 'clusterTemplates'>,
  CacheState
> {
  schedules: { cache: CacheState };
  clusterTemplates?: CacheState;
  connectedClusterTemplates?: CacheState;
  connections: ReadonlyMap<string, Connection>;
  patternsSynced: boolean;
  findPattern(namespace: string): ConnectionPattern | undefined;
  watches(namespace: string): boolean;
  isTerminating(namespace: string): boolean;
}

/** What a controller reads to reconcile a workload. */
const RUN_KINDS: readonly CachedKind[] = [
  'workloads',
  'workflows',
  'externalWorkflows',
  'templates',
  'clusterTemplates',
  'environments',
];

const TERMINATING: AccessProblem = {
  reason: 'Terminating',
  message: 'it is being deleted',
};

/** Says what a namespace is, and whether the caches of these kinds have it. */
export function resolveNamespace(
  facts: NamespaceFacts,
  name: string,
  kinds: readonly CachedKind[] = RUN_KINDS,
): ResolvedNamespace {
  const pattern = facts.findPattern(name);
  const connection = facts.connections.get(name);
  if (!connection && !facts.watches(name)) {
    // While the watch of Namespaces fails, this one may have got its label.
    const isKnown = pattern
      ? facts.patternsSynced && !facts.workloads.getNamespaceProblem(name)
      : hasListedAll(facts);
    return isKnown
      ? { kind: 'unmanaged', pattern, isListed: false }
      : { kind: 'unknown', pattern, isListed: false, problem: NOT_LISTED };
  }

  let isListed = true;
  let problem: AccessProblem | undefined;
  for (const kind of kinds) {
    const cache = selectCache(facts, kind, connection);
    if (!cache) continue;
    // A failure of ClusterWorkflowTemplates concerns only the runs that use one.
    const found =
      kind === 'clusterTemplates' ? undefined : cache.getNamespaceProblem(name);
    if (!cache.hasSynced(name)) {
      isListed = false;
      problem = found ?? problem ?? NOT_LISTED;
      if (problem.reason !== 'NotListed') break;
    }
    problem ??= found;
  }
  const isTerminating = facts.isTerminating(name);
  if (problem && isTerminating) problem = TERMINATING;
  const state = { isListed, problem, isTerminating };
  return connection
    ? { kind: 'connected', connection, pattern, ...state }
    : { kind: 'environment', ...state };
}

/** Until then, a selector may still add a namespace, or the cluster hasn't answered at all. */
function hasListedAll(facts: NamespaceFacts): boolean {
  const { workloads, workflows, templates, environments } = facts;
  return [workloads, workflows, templates, environments].every(
    cache => cache.synced,
  );
}

/** The cache that a namespace must wait for. Undefined if it has no objects of this kind. */
function selectCache(
  facts: NamespaceFacts,
  kind: CachedKind,
  connection: Connection | undefined,
): CacheState | undefined {
  switch (kind) {
    case 'schedules':
      return facts.schedules.cache;
    case 'externalWorkflows':
    case 'cronWorkflows':
      return connection && facts[kind];
    case 'clusterTemplates': {
      // A connection works without the role for these, so a refusal ends its wait too.
      const shared = facts.connectedClusterTemplates;
      const isAwaited = listsClusterTemplates(connection) && !shared?.problem;
      return isAwaited ? shared : facts.clusterTemplates;
    }
    default:
      return facts[kind];
  }
}
