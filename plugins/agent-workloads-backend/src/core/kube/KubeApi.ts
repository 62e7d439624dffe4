import type { ObjectRef } from './storedObjects';
import type { NewObject, WriteOptions } from './ClusterObjects';
import { KubeApiError, translateError } from './errors';
import type { KubeHttp, KubeRequest } from './KubeHttp';
import { KINDS, pathOf, type KindInfo } from './kinds';

/** Objects can be large. */
const ONLY_METADATA =
  'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1, application/json';

/** Words for people. Other kinds have the names of Kubernetes. */
const WORDS: Record<string, string | undefined> = {
  AgentWorkload: 'workload',
  AgentWorkloadSchedule: 'schedule',
};

/** Names an object. Those of the whole cluster have no namespace. */
type At = Partial<ObjectRef>;

/** Requests about single objects of any kind. */
export class KubeApi {
  readonly #http: Pick<KubeHttp, 'request'>;
  readonly #explain: (error: unknown, doing: string) => Error;

  /** `explain` makes the errors that callers get. Default: those of Backstage. */
  constructor(
    http: Pick<KubeHttp, 'request'>,
    explain: (error: unknown, doing: string) => Error = translateError,
  ) {
    this.#http = http;
    this.#explain = explain;
  }

  /** Also true if the account may not read the namespace. */
  async namespaceExists(namespace: string): Promise<boolean> {
    try {
      await this.#http.request({
        path: pathOf(KINDS.namespaces, { name: namespace }),
      });
      return true;
    } catch (error) {
      if (!(error instanceof KubeApiError))
        throw this.#explain(error, `reading Namespace ${namespace}`);
      return error.statusCode !== 404;
    }
  }

  /** Undefined if there is no such object. */
  async read<T>(kind: KindInfo, at: At): Promise<T | undefined> {
    try {
      return await this.#http.request<T>({ path: pathOf(kind, at) });
    } catch (error) {
      if (await this.#isMissing(error, at)) return undefined;
      throw this.#explain(error, `reading ${wordsFor(kind, at)}`);
    }
  }

  /** Names of objects in a namespace. Empty if the account may not list them: the page Setup names missing rights. */
  async listNames(
    kind: KindInfo,
    namespace: string,
    query: KubeRequest['query'],
  ): Promise<string[]> {
    try {
      const { items } = await this.#http.request<{
        items: Array<{ metadata: { name: string } }>;
      }>({ path: pathOf(kind, { namespace }), query, accept: ONLY_METADATA });
      return items.map(({ metadata }) => metadata.name);
    } catch (error) {
      if (hasStatus(error, 403)) return [];
      throw this.#explain(error, `listing ${kind.plural} in ${namespace}`);
    }
  }

  /** Conflict if the name exists. */
  create<T>(
    kind: KindInfo,
    object: NewObject,
    options?: Partial<WriteOptions>,
  ): Promise<T> {
    const { apiVersion, kind: name } = kind;
    const { namespace } = object.metadata;
    return this.call(`creating ${wordsFor(kind, object.metadata)}`, {
      method: 'POST',
      path: pathOf(kind, { namespace }),
      query: queryOf(options),
      body: { apiVersion, kind: name, ...object },
    });
  }

  /** Conflict if the resourceVersion is not the newest. */
  replace<T>(
    kind: KindInfo,
    object: NewObject,
    subresource?: 'status',
  ): Promise<T> {
    const { namespace, name } = object.metadata;
    const part = subresource ? 'the status of ' : '';
    return this.call(`writing ${part}${wordsFor(kind, object.metadata)}`, {
      method: 'PUT',
      path: pathOf(kind, { namespace, name, subresource }),
      body: object,
    });
  }

  /** JSON merge patch. If it contains a resourceVersion, conflict after any other write. */
  merge<T>(
    kind: KindInfo,
    at: At,
    patch: object,
    options?: Partial<WriteOptions>,
  ): Promise<T> {
    return this.call(`changing ${wordsFor(kind, at)}`, {
      method: 'PATCH',
      path: pathOf(kind, at),
      query: queryOf(options),
      contentType: 'application/merge-patch+json',
      body: patch,
    });
  }

  /** Does nothing if the object is gone or has another uid. */
  async remove(kind: KindInfo, at: At, uid: string): Promise<void> {
    try {
      await this.#http.request({
        method: 'DELETE',
        path: pathOf(kind, at),
        body: { preconditions: { uid }, propagationPolicy: 'Background' },
      });
    } catch (error) {
      // Deleted, or recreated under the same name.
      if (!hasStatus(error, 404, 409))
        throw this.#explain(error, `deleting ${wordsFor(kind, at)}`);
    }
  }

  /** `doing` says in errors what failed. */
  protected async call<T>(doing: string, request: KubeRequest): Promise<T> {
    try {
      return await this.#http.request<T>(request);
    } catch (error) {
      throw this.#explain(error, doing);
    }
  }

  /** Rights in a namespace are deleted with it. Then the API server answers 403 instead of 404. */
  async #isMissing(error: unknown, { namespace }: At): Promise<boolean> {
    if (hasStatus(error, 404)) return true;
    return (
      namespace !== undefined &&
      hasStatus(error, 403) &&
      !(await this.namespaceExists(namespace))
    );
  }
}

export function hasStatus(error: unknown, ...codes: number[]): boolean {
  return error instanceof KubeApiError && codes.includes(error.statusCode);
}

/** The query of a write. The API server refuses unknown fields of a field manager. */
export function queryOf({ fieldManager, dryRun }: Partial<WriteOptions> = {}) {
  return {
    fieldManager,
    fieldValidation: fieldManager && 'Strict',
    dryRun: dryRun ? 'All' : undefined,
  };
}

function wordsFor({ kind }: KindInfo, { name }: At): string {
  return `${WORDS[kind] ?? kind} ${name}`;
}
