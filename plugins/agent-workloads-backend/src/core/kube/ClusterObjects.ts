import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { KindInfo } from './kinds';

export interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  lastTransitionTime?: string;
  lastUpdateTime?: string;
}

export interface ContainerStatus {
  state?: {
    waiting?: { reason?: string; message?: string };
    terminated?: { exitCode?: number; message?: string };
  };
  lastState?: { terminated?: { message?: string } };
}

/** The status fields that the backend reads. Each kind has some of them. */
export interface ObjectStatus {
  phase?: string;
  message?: string;
  conditions?: Condition[];
  observedGeneration?: number;
  /** Of pods. */
  initContainerStatuses?: ContainerStatus[];
  containerStatuses?: ContainerStatus[];
  /** Pod counts, on the kinds that run pods. */
  replicas?: number;
  updatedReplicas?: number;
  availableReplicas?: number;
  readyReplicas?: number;
  active?: number;
  failed?: number;
  currentRevision?: string;
  updateRevision?: string;
  /** Of quotas. */
  used?: Record<string, string>;
}

/** An object of any kind. */
export interface KubeObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta & { managedFields?: ManagedFields[] };
  spec?: {
    replicas?: number;
    selector?: { matchLabels?: Record<string, string> };
    /** Of quotas. */
    hard?: Record<string, string>;
  };
  status?: ObjectStatus;
  [field: string]: unknown;
}

/** Who set which fields. */
export interface ManagedFields {
  manager?: string;
  operation?: string;
  subresource?: string;
  fieldsV1?: unknown;
}

/** An object to write. */
export interface NewObject {
  apiVersion?: string;
  kind?: string;
  metadata: {
    namespace?: string;
    name?: string;
    labels?: object;
    ownerReferences?: object[];
  };
  spec?: object;
  status?: object;
  data?: object;
  immutable?: boolean;
}

/** Options of a write. */
export interface WriteOptions {
  /** Owns the fields that are written. */
  fieldManager: string;
  /** The API server validates, but does not store. */
  dryRun?: boolean;
  /** Takes over fields of other managers. */
  force?: boolean;
}

/**
 * Objects of any kind in one cluster, accessed with the provisioner's service account. Rejects with
 * KubeApiError on an error response, so that the caller can show the reason, and with
 * ServiceUnavailableError if the API server is unreachable.
 */
export interface ClusterObjects {
  /** Asks the API server for a kind. Undefined if it does not serve the kind. */
  discoverKind(type: {
    apiVersion: string;
    kind: string;
  }): Promise<KindInfo | undefined>;
  /** Undefined if there is no such object. */
  read(
    kind: KindInfo,
    at: { namespace?: string; name: string },
  ): Promise<KubeObject | undefined>;
  /** Empty if the API server does not serve the kind. */
  list(
    kind: KindInfo,
    at: { namespace: string; labelSelector?: string; fieldSelector?: string },
  ): Promise<KubeObject[]>;
  /** Server-side apply. Without `force`, fields of other managers are a conflict (409). The API server refuses unknown fields. */
  apply(
    kind: KindInfo,
    manifest: NewObject,
    options: WriteOptions,
  ): Promise<KubeObject>;
  /** 409 if the object exists. */
  create(
    kind: KindInfo,
    manifest: NewObject,
    options: WriteOptions,
  ): Promise<KubeObject>;
  /** JSON merge patch. If it contains a resourceVersion, 409 after any other write. */
  merge(
    kind: KindInfo,
    at: { namespace?: string; name: string },
    patch: object,
    options: WriteOptions,
  ): Promise<KubeObject>;
  /** Does nothing if the object is gone or has another uid. */
  remove(
    kind: KindInfo,
    at: { namespace?: string; name: string },
    uid: string,
  ): Promise<void>;
  /** Undefined if the cluster has no authorization, like the embedded one. */
  checkAccess(what: {
    verb: string;
    group: string;
    resource: string;
    name?: string;
    namespace: string;
  }): Promise<boolean | undefined>;
}
