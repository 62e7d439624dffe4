import type {
  AgentWorkloadSchedule,
  AgentWorkloadSpec,
  ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Names a namespaced object; `namespace` is empty for cluster-scoped kinds. */
export interface ObjectRef {
  namespace: string;
  name: string;
}

/** Why a cache lacks a namespace, or may be out of date there. */
export interface AccessProblem {
  /**
   * - `NotListed`: the first list hasn't ended.
   * - `Forbidden`: the API server refuses the watch.
   * - `WatchFailed`: the watch fails for another reason.
   * - `Unbound`: the namespace has its pattern's label, but the backend has no RoleBinding there.
   * - `Terminating`: the namespace is being deleted, and the backend's access with it.
   */
  reason: 'NotListed' | 'Forbidden' | 'WatchFailed' | 'Unbound' | 'Terminating';
  message: string;
}

export const NOT_LISTED: AccessProblem = {
  reason: 'NotListed',
  message: 'not listed yet',
};

/** How complete a cache is. Outside `core/kube`, ask `store.resolve` about a namespace. */
export interface CacheState {
  /**
   * True once all watched namespaces were listed. With a namespace selector, a failed list counts too. Stays true while
   * a watch reconnects. It says nothing about a single namespace.
   */
  readonly synced: boolean;
  /** Why the cache may be stale: the error of its watch. */
  readonly problem: string | undefined;
  /** Whether the namespace is watched and was listed: only then, a missing object does not exist. */
  hasSynced(namespace: string): boolean;
  /** Why data of a watched namespace may be stale or missing. */
  getNamespaceProblem(namespace: string): AccessProblem | undefined;
}

/** An informer's cache of one kind. Callers share the objects: never change them. */
export interface ObjectCache<
  T extends { metadata: ObjectMeta },
> extends CacheState {
  get(ref: ObjectRef): T | undefined;
  list(namespace?: string): readonly T[];
  /** Calls the listener for each added, changed or deleted object. It must not throw or block. */
  onChange(listener: (object: T, deleted: boolean) => void): () => void;
}

/** The fields of a Namespace that the backend reads. */
export interface Namespace {
  metadata: ObjectMeta;
  status?: {
    conditions?: Array<{ type: string; status: string; message?: string }>;
  };
}

export interface ConfigMap {
  apiVersion: string;
  kind: 'ConfigMap';
  metadata: ObjectMeta;
  data?: Record<string, string>;
  /** Files that are not UTF-8, in base64. `kubectl create configmap --from-file` puts them here silently. */
  binaryData?: Record<string, string>;
}

/** The files of the ConfigMap with an environment's policies. */
export interface PolicyFiles {
  files: Readonly<Record<string, string>>;
  /** Files that can't be decoded exactly, and why. */
  unreadable: Readonly<Record<string, string>>;
  /** Empty if there is no ConfigMap yet. */
  version: string;
}

/** The content of a ConfigMap that looks like the one with the policies. */
export interface PolicyCopy extends Pick<PolicyFiles, 'files' | 'unreadable'> {
  configMap: string;
}

export interface ObjectStoreCredentials {
  accessKeyId: string;
  secretAccessKey: string;
  /** Only temporary credentials have one. */
  sessionToken?: string;
}

export interface PodLogOptions {
  container: string;
  /** Waits for new lines until the container has ended. */
  follow: boolean;
  /** Only so many lines from the end. */
  tail?: number;
  signal: AbortSignal;
}

/** An object that events are about. Without a uid, also an older object of the same name. */
export interface EventTarget {
  kind: string;
  name: string;
  uid?: string;
}

/** A workload to create, before the API server gives it a uid. */
export interface NewWorkload {
  metadata: {
    namespace: string;
    name: string;
    annotations?: Record<string, string>;
    labels?: Record<string, string>;
    finalizers?: string[];
  };
  spec: AgentWorkloadSpec;
}

export interface NewEvent {
  /** Equal events on one object become one Event with a count. */
  type: 'Normal' | 'Warning';
  reason: string;
  message: string;
}

/** A schedule to create, before the API server gives it a uid. */
export interface NewSchedule {
  metadata: {
    namespace: string;
    name: string;
    annotations?: Record<string, string>;
  };
  spec: AgentWorkloadSchedule['spec'];
}
