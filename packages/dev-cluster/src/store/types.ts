/** The metadata of every Kubernetes object. */
export interface ObjectMeta {
  name: string;
  generateName?: string;
  namespace?: string;
  uid?: string;
  resourceVersion?: string;
  generation?: number;
  creationTimestamp?: string;
  deletionTimestamp?: string;
  deletionGracePeriodSeconds?: number;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  finalizers?: string[];
  ownerReferences?: OwnerReference[];
  managedFields?: unknown[];
}

/** A reference that makes the garbage collector delete the dependent. */
export interface OwnerReference {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
  controller?: boolean;
  blockOwnerDeletion?: boolean;
}

/** Any Kubernetes object. Narrow it to your own type where you need more. */
export interface KubeObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta;
  spec?: unknown;
  status?: unknown;
  [field: string]: unknown;
}

/** An object to create. It may have generateName instead of a name. */
export interface NewKubeObject {
  apiVersion: string;
  kind: string;
  metadata: Partial<ObjectMeta>;
  spec?: unknown;
  status?: unknown;
  [field: string]: unknown;
}

/** A kind and its address in the API. */
export interface ResourceKind {
  group: string;
  version: string;
  plural: string;
  singular: string;
  kind: string;
  listKind: string;
  namespaced: boolean;
  shortNames: readonly string[];
  categories: readonly string[];
  /** The API changes `status` only through its subresource. Code in this process may write both at once. */
  statusSubresource: boolean;
  /** `metadata.generation` is kept for this kind. */
  generation: boolean;
}

/** An object's place within its kind. */
export interface ObjectRef {
  namespace?: string;
  name: string;
}

/** A selection of objects; `labelSelector` has kubectl's syntax. */
export interface ListOptions {
  namespace?: string;
  labelSelector?: string;
}

/** The deletion fails if a precondition is wrong. */
export interface DeleteOptions {
  preconditions?: { uid?: string; resourceVersion?: string };
}

/** One change, in the order of resourceVersions. */
export interface WatchEvent {
  type: 'ADDED' | 'MODIFIED' | 'DELETED';
  object: KubeObject;
  /** The object before the change, for MODIFIED. */
  previous?: KubeObject;
  resourceVersion: number;
}

/** Options of an in-process watch. */
export interface StoreWatchOptions {
  /** Sends every present object as ADDED first, before this call returns. */
  replay?: boolean;
}

/** Called after each change, in order. An error that it throws is logged. */
export type WatchListener = (event: WatchEvent) => void;

/** The address of a kind. All its versions share their objects. */
export type KindRef = Pick<ResourceKind, 'group' | 'plural'>;

/** An object that another object owns. */
export interface Dependent {
  kind: KindRef;
  object: KubeObject;
}

/** A container of a pod. */
export interface PodLogTarget {
  namespace: string;
  pod: string;
  uid: string;
  container: string;
}

/** Where the API server finds the logs that `GET …/pods/{name}/log` serves. The engine provides it. */
export interface PodLogs {
  /** Returns undefined if the container has no log yet. */
  logFile(target: PodLogTarget): { path: string; running: boolean } | undefined;
}

/** Writes messages for developers. */
export interface Logger {
  info(message: string, meta?: Record<string, unknown>): void;
  warn(message: string, meta?: Record<string, unknown>): void;
  error(message: string, meta?: Record<string, unknown>): void;
}
