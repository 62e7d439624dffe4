import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { type AccessProblem, NOT_LISTED } from '../../core/kube/storedObjects';
import type { InMemoryClusterStore } from '../../testUtils';
import { READ_ONLY } from '../../testUtils/aConnectedNamespace';
import type { InMemoryCache } from '../../testUtils/InMemoryCache';

type Store = InMemoryClusterStore;

/** A state of the namespace `demo`, which had runs before it got there. */
export interface NamespaceState {
  /** How it was connected then. Without one, it was an environment. */
  connection?: Partial<Connection>;
  enter?(store: Store): void;
}

const BY_PATTERN = { pattern: 'de*' };

export const NAMESPACE_STATES = {
  environment: {},
  'environment, not listed yet': {
    enter(store) {
      emptyCaches(store);
      setProblem(store, NOT_LISTED);
    },
  },
  'environment, forbidden': {
    enter(store) {
      emptyCaches(store);
      setProblem(store, { reason: 'Forbidden', message: 'forbidden' });
      refuseRequests(store);
    },
  },
  'selector, not listed yet': {
    enter(store) {
      leave(store);
      for (const cache of listCaches(store)) cache.synced = false;
    },
  },
  unmanaged: { enter: leave },
  'connected by name': { connection: {} },
  'connected by a pattern': { connection: BY_PATTERN },
  'read-only': {
    connection: {},
    enter(store) {
      const connection = store.connections.get('demo');
      if (connection) store.connect({ ...connection, ...READ_ONLY });
    },
  },
  'pattern, not listed yet': {
    connection: BY_PATTERN,
    enter(store) {
      leave(store);
      store.patternsSynced = false;
    },
  },
  'pattern, watches forbidden': {
    connection: BY_PATTERN,
    enter: store =>
      setProblem(store, { reason: 'Forbidden', message: 'forbidden' }),
  },
  'without its label': { connection: BY_PATTERN, enter: leave },
  'without its RoleBinding': { connection: BY_PATTERN, enter: unbind },
  'being deleted': {
    connection: BY_PATTERN,
    enter(store) {
      unbind(store);
      store.terminatingNamespaces.add('demo');
    },
  },
} satisfies Record<string, NamespaceState>;

export type StateName = keyof typeof NAMESPACE_STATES;

function listCaches(store: Store): InMemoryCache<{ metadata: ObjectMeta }>[] {
  return [
    store.workloads,
    store.workflows,
    store.externalWorkflows,
    store.cronWorkflows,
    store.templates,
    store.environments,
    store.schedules.cache,
  ] as unknown as InMemoryCache<{ metadata: ObjectMeta }>[];
}

/** The objects stay in the cluster. */
function emptyCaches(store: Store): void {
  for (const cache of listCaches(store))
    for (const object of cache.list('demo')) cache.receive(object, true);
}

function setProblem(store: Store, problem: AccessProblem): void {
  for (const cache of listCaches(store)) cache.unlisted.set('demo', problem);
}

function leave(store: Store): void {
  emptyCaches(store);
  store.disconnect('demo');
}

/** A pattern's cluster-wide role still fills the caches. */
function unbind(store: Store): void {
  setProblem(store, { reason: 'Unbound', message: 'no RoleBinding' });
  refuseRequests(store);
}

/** A route that gets as far as a write answers 500. */
function refuseRequests(store: Store): void {
  store.beforeWrite = () => {
    throw new Error('The API server has refused the write');
  };
}
