import { ServiceUnavailableError } from '@backstage/errors';
import { LRUCache } from 'lru-cache';
import type { Clock } from '../runtime/Clock';
import { hasErrorName } from '../runtime/hasErrorName';
import { timedBy } from '../runtime/timedBy';
import type {
  ClusterObjects,
  KubeObject,
  NewObject,
  WriteOptions,
} from './ClusterObjects';
import { hasStatus, KubeApiError } from './errors';
import { KubeApi, toWriteQuery } from './KubeApi';
import type { KubeHttp, KubeRequest } from './KubeHttp';
import { buildResourcePath, type KindInfo } from './kinds';
import { listPages } from './listPages';

interface ResourceList {
  resources: Array<{ name: string; kind: string; namespaced: boolean }>;
}

interface Options {
  http: KubeHttp;
  cluster: string;
  /**
   * The uid of the backend's cluster. The provisioner's service account must belong to the same
   * cluster.
   */
  clusterUid: () => string;
  clock: Clock;
}

/** Kinds come and go with CustomResourceDefinitions. */
const DISCOVERY_TTL_MS = 60_000;
const MAX_API_VERSIONS = 500;

/** Objects of any kind in a cluster with an API server. */
export class KubeObjects extends KubeApi implements ClusterObjects {
  readonly #cluster: string;
  readonly #discovered: LRUCache<string, KindInfo[]>;

  constructor(options: Options) {
    super(withClusterUidCheck(options), error =>
      error instanceof KubeApiError ||
      hasErrorName(error, 'ServiceUnavailableError')
        ? error
        : new ServiceUnavailableError(
            `The API server of cluster ${options.cluster} does not answer`,
            error,
          ),
    );
    this.#cluster = options.cluster;
    this.#discovered = new LRUCache({
      max: MAX_API_VERSIONS,
      ...timedBy(options.clock, DISCOVERY_TTL_MS),
    });
  }

  async discoverKind({
    apiVersion,
    kind,
  }: Pick<KindInfo, 'apiVersion' | 'kind'>): Promise<KindInfo | undefined> {
    const kinds = await this.#discover(apiVersion);
    return kinds.find(info => info.kind === kind);
  }

  async list(
    kind: KindInfo,
    {
      namespace,
      ...selectors
    }: { namespace: string; labelSelector?: string; fieldSelector?: string },
  ): Promise<KubeObject[]> {
    const objects: KubeObject[] = [];
    const { apiVersion } = kind;
    try {
      const path = buildResourcePath(kind, { namespace });
      // List items have no apiVersion and kind.
      for await (const { items } of listPages<KubeObject>(this.http, {
        path,
        query: selectors,
      }))
        for (const item of items)
          objects.push({ ...item, apiVersion, kind: kind.kind });
    } catch (error) {
      if (!hasStatus(error, 404))
        throw this.explain(error, `listing ${kind.plural}`);
    }
    return objects;
  }

  apply(
    kind: KindInfo,
    manifest: NewObject,
    options: WriteOptions,
  ): Promise<KubeObject> {
    const { namespace, name } = manifest.metadata;
    return this.call(`applying ${kind.kind} ${name}`, {
      method: 'PATCH',
      path: buildResourcePath(kind, { namespace, name }),
      query: {
        ...toWriteQuery(options),
        force: String(options.force ?? false),
      },
      // JSON is valid YAML.
      contentType: 'application/apply-patch+yaml',
      body: manifest,
    });
  }

  async checkAccess(resourceAttributes: {
    verb: string;
    group: string;
    resource: string;
    name?: string;
    namespace: string;
  }): Promise<boolean | undefined> {
    const answer = await this.#requestOptional<{
      status?: { allowed?: boolean };
    }>({
      method: 'POST',
      storesNothing: true,
      path: '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
      body: {
        apiVersion: 'authorization.k8s.io/v1',
        kind: 'SelfSubjectAccessReview',
        spec: { resourceAttributes },
      },
    });
    return answer && answer.status?.allowed === true;
  }

  async #discover(apiVersion: string): Promise<KindInfo[]> {
    const cached = this.#discovered.get(apiVersion);
    if (cached) return cached;
    const root = apiVersion.includes('/') ? '/apis/' : '/api/';
    const resourceList = await this.#requestOptional<ResourceList>({
      path: root + apiVersion.split('/').map(encodeURIComponent).join('/'),
    });
    const kinds = (resourceList?.resources ?? [])
      // Names with a slash are subresources.
      .filter(({ name }) => !name.includes('/'))
      .map(({ name, kind, namespaced }) => ({
        apiVersion,
        kind,
        plural: name,
        namespaced,
      }));
    // Do not cache a missing kind: it may appear soon, e.g. while somebody applies install/.
    if (kinds.length > 0) this.#discovered.set(apiVersion, kinds);
    return kinds;
  }

  /** For requests that every account may send. Undefined if the cluster does not know them. */
  async #requestOptional<T>(request: KubeRequest): Promise<T | undefined> {
    try {
      return await this.call<T>('asking', request);
    } catch (error) {
      if (hasStatus(error, 404)) return undefined;
      if (!(error instanceof KubeApiError)) throw error;
      throw new ServiceUnavailableError(
        `Cluster ${this.#cluster} refuses the provisioner's account (${
          error.statusCode
        } ${
          error.message
        }). Its token may have expired. Renew it in agentWorkloads.clusters[].provisioner`,
      );
    }
  }
}

/** Sends no request until the client is verified to point at the backend's cluster. */
function withClusterUidCheck({ http, cluster, clusterUid }: Options) {
  let isVerified = false;
  return {
    async request<T>(request: KubeRequest): Promise<T> {
      if (!isVerified) {
        const expected = clusterUid();
        const system = await http.request<KubeObject>({
          path: '/api/v1/namespaces/kube-system',
        });
        if (system.metadata.uid !== expected)
          throw new ServiceUnavailableError(
            `The provisioner's account of cluster ${cluster} belongs to another cluster. Correct agentWorkloads.clusters[].provisioner`,
          );
        isVerified = true;
      }
      return http.request<T>(request);
    },
  };
}
