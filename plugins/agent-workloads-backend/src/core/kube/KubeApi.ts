import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ObjectRef } from './storedObjects';
import type { NewObject, WriteOptions } from './ClusterObjects';
import { hasStatus, KubeApiError, translateError } from './errors';
import type {
  KubeHttp,
  KubeRequest,
  RetryOptions,
  StopOptions,
} from './KubeHttp';
import { KINDS, buildResourcePath, type KindInfo } from './kinds';

/** Objects can be large. */
const METADATA_ONLY_ACCEPT =
  'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1, application/json';

/** Display names for messages. Other kinds keep their Kubernetes names. */
const KIND_DISPLAY_NAMES: Record<string, string | undefined> = {
  AgentWorkload: 'workload',
  AgentWorkloadSchedule: 'schedule',
};

/** Identifies an object. Cluster-scoped objects have no namespace. */
type PartialObjectRef = Partial<ObjectRef>;

/** Requests about single objects of any kind. */
export class KubeApi {
  protected readonly http: Pick<KubeHttp, 'request'>;
  protected readonly explain: (error: unknown, operation: string) => Error;

  /** `explain` maps errors for callers. By default, to Backstage errors. */
  constructor(
    http: Pick<KubeHttp, 'request'>,
    explain: (error: unknown, operation: string) => Error = translateError,
  ) {
    this.http = http;
    this.explain = explain;
  }

  /** Also true if the account may not read the namespace. */
  async namespaceExists(namespace: string): Promise<boolean> {
    try {
      await this.http.request({
        path: buildResourcePath(KINDS.namespaces, { name: namespace }),
      });
      return true;
    } catch (error) {
      if (!(error instanceof KubeApiError))
        throw this.explain(error, `reading Namespace ${namespace}`);
      return error.statusCode !== 404;
    }
  }

  /** Undefined if there is no such object. */
  async read<T>(
    kind: KindInfo,
    ref: PartialObjectRef,
    options?: RetryOptions,
  ): Promise<T | undefined> {
    try {
      return await this.http.request<T>({
        path: buildResourcePath(kind, ref),
        ...options,
      });
    } catch (error) {
      if (await this.#isMissing(error, ref)) return undefined;
      throw this.explain(error, `reading ${formatObjectName(kind, ref)}`);
    }
  }

  /**
   * The metadata of objects in a namespace. Empty if the service account may not list them: the Setup page
   * reports missing permissions.
   */
  async listMetadata(
    kind: KindInfo,
    namespace: string,
    query: KubeRequest['query'],
  ): Promise<ObjectMeta[]> {
    try {
      const { items } = await this.http.request<{
        items: Array<{ metadata: ObjectMeta }>;
      }>({
        path: buildResourcePath(kind, { namespace }),
        query,
        accept: METADATA_ONLY_ACCEPT,
      });
      return items.map(({ metadata }) => metadata);
    } catch (error) {
      if (hasStatus(error, 403)) return [];
      throw this.explain(error, `listing ${kind.plural} in ${namespace}`);
    }
  }

  /** Conflict if the name exists. */
  create<T>(
    kind: KindInfo,
    object: NewObject,
    options?: Partial<WriteOptions> & RetryOptions,
  ): Promise<T> {
    const { apiVersion, kind: name } = kind;
    const { namespace } = object.metadata;
    return this.call(`creating ${formatObjectName(kind, object.metadata)}`, {
      method: 'POST',
      path: buildResourcePath(kind, { namespace }),
      query: toWriteQuery(options),
      body: { apiVersion, kind: name, ...object },
      noRetry: options?.noRetry,
    });
  }

  /** Conflict if the resourceVersion is not the newest. */
  replace<T>(
    kind: KindInfo,
    object: NewObject,
    subresource?: 'status',
    options?: Partial<WriteOptions> & RetryOptions & StopOptions,
  ): Promise<T> {
    const { namespace, name } = object.metadata;
    const part = subresource ? 'the status of ' : '';
    return this.call(
      `writing ${part}${formatObjectName(kind, object.metadata)}`,
      {
        method: 'PUT',
        path: buildResourcePath(kind, { namespace, name, subresource }),
        query: toWriteQuery(options),
        body: object,
        noRetry: options?.noRetry,
        isStop: options?.isStop,
      },
    );
  }

  /** JSON merge patch. If it contains a resourceVersion, conflict after any other write. */
  merge<T>(
    kind: KindInfo,
    ref: PartialObjectRef,
    patch: object,
    options?: Partial<WriteOptions> & RetryOptions & StopOptions,
  ): Promise<T> {
    return this.call(`changing ${formatObjectName(kind, ref)}`, {
      method: 'PATCH',
      path: buildResourcePath(kind, ref),
      query: toWriteQuery(options),
      contentType: 'application/merge-patch+json',
      body: patch,
      noRetry: options?.noRetry,
      isStop: options?.isStop,
    });
  }

  /** Does nothing if the object is gone, or has another uid or resourceVersion. */
  async remove(
    kind: KindInfo,
    ref: PartialObjectRef,
    uid: string,
    propagationPolicy: 'Background' | 'Foreground' = 'Background',
    resourceVersion?: string,
  ): Promise<void> {
    try {
      await this.http.request({
        method: 'DELETE',
        path: buildResourcePath(kind, ref),
        body: { preconditions: { uid, resourceVersion }, propagationPolicy },
      });
    } catch (error) {
      // Deleted, changed, or recreated under the same name.
      if (!hasStatus(error, 404, 409))
        throw this.explain(error, `deleting ${formatObjectName(kind, ref)}`);
    }
  }

  /** `operation` describes the request in error messages. */
  protected async call<T>(operation: string, request: KubeRequest): Promise<T> {
    try {
      return await this.http.request<T>(request);
    } catch (error) {
      throw this.explain(error, operation);
    }
  }

  /**
   * RBAC bindings are deleted with their namespace, after which the API server returns 403 instead
   * of 404.
   */
  async #isMissing(
    error: unknown,
    { namespace }: PartialObjectRef,
  ): Promise<boolean> {
    if (hasStatus(error, 404)) return true;
    return (
      namespace !== undefined &&
      hasStatus(error, 403) &&
      !(await this.namespaceExists(namespace))
    );
  }
}

/** The query of a write. Writes with a field manager use strict field validation. */
export function toWriteQuery({
  fieldManager,
  dryRun,
}: Partial<WriteOptions> = {}) {
  return {
    fieldManager,
    fieldValidation: fieldManager && 'Strict',
    dryRun: dryRun ? 'All' : undefined,
  };
}

function formatObjectName(
  { kind }: KindInfo,
  { name }: PartialObjectRef,
): string {
  return `${KIND_DISPLAY_NAMES[kind] ?? kind} ${name}`;
}
