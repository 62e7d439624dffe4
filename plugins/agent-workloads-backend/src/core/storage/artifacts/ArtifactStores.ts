import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { ForwardedError, ServiceUnavailableError } from '@backstage/errors';
import { LRUCache } from 'lru-cache';
import type { S3Config } from '../../config/artifactsConfig';
import { getErrorMessage } from '../../domain/text';
import type { ClusterStore } from '../../kube/ClusterStore';
import { getConnection } from '../../kube/namespaces/getConnection';
import { OBJECT_STORE_SECRET } from '../../kube/parseObjectStoreSecret';
import { findEnvironment } from '../../kube/templates';
import { hasErrorName } from '../../runtime/hasErrorName';
import { findAwsRegion } from './awsEndpoint';
import { findSharedFolder } from './findSharedFolder';
import { S3ArtifactStore } from './S3ArtifactStore';
import {
  selectConnectedStore,
  selectStore,
  type StoresConfig,
} from './selectStore';

/** The AWS SDK reads credentials again five minutes before they expire. Those of a Secret can change at any time. */
const CREDENTIALS_TTL_MS = 6 * 60_000;
/** Maximum number of cached clients. Each has its own connections, which close when idle. */
const MAX_CLIENTS = 100;

/** Opens the S3 store of each environment: the shared one, a listed one, or the one installed with it. */
export class ArtifactStores {
  readonly #config: StoresConfig;
  readonly #clusters: readonly ClusterStore[];
  readonly #configuredStores = new Map<S3Config, S3ArtifactStore>();
  /** Downloads may still use a store, so it is evicted without being closed. */
  readonly #environmentStores = new LRUCache<string, S3ArtifactStore>({
    max: MAX_CLIENTS,
  });

  constructor(config: StoresConfig, clusters: readonly ClusterStore[]) {
    this.#config = config;
    this.#clusters = clusters;
  }

  /** Undefined if none is configured. */
  forNamespace(
    cluster: ClusterStore,
    namespace: string,
  ): ArtifactStore | undefined {
    const { selection, region, connection } = this.#select(cluster, namespace);
    if (selection.kind === 'none') return undefined;
    if (selection.kind === 'unreadable')
      return createUnreadableStore(selection.warning);
    if (selection.kind === 'installed')
      return this.#openInstalled(
        cluster,
        namespace,
        selection.endpoint,
        region,
      );
    const { s3, configKey, warning } = selection;
    const store = this.#openConfigured(s3, configKey).inRegion(region);
    const explained = warning ? explainRefusals(store, warning) : store;
    return connection
      ? refuseOnProblem(explained, () =>
          findSharedFolder(this.#config, connection, this.#clusters),
        )
      : explained;
  }

  /** The secrets of an environment's own S3 store. Those of other stores are in the config. */
  async listSecrets(
    cluster: ClusterStore,
    namespace: string,
  ): Promise<string[]> {
    const { selection } = this.#select(cluster, namespace);
    if (selection.kind !== 'installed') return [];
    try {
      const credentials = await cluster.readObjectStoreCredentials(namespace);
      return [credentials.secretAccessKey];
    } catch (error) {
      // The backend can't redact a Secret that it can't read.
      if (
        hasErrorName(error, 'NotFoundError') ||
        error instanceof ForwardedError
      )
        return [];
      throw error;
    }
  }

  close(): void {
    for (const stores of [this.#configuredStores, this.#environmentStores]) {
      for (const store of stores.values()) store.close();
      stores.clear();
    }
  }

  #select(cluster: ClusterStore, namespace: string) {
    const connection = getConnection(cluster, namespace);
    if (connection)
      return {
        connection,
        selection: selectConnectedStore(this.#config, connection),
        region: findAwsRegion(connection.artifacts?.endpoint),
      };
    const data = findEnvironment(cluster, namespace)?.data;
    const selection = selectStore(this.#config, {
      cluster: cluster.name,
      namespace,
      s3Endpoint: data?.s3_endpoint,
    });
    return { selection, region: data?.s3_region };
  }

  #openConfigured(s3: S3Config, source: string): S3ArtifactStore {
    const { useProxy } = this.#config.artifacts;
    const store =
      this.#configuredStores.get(s3) ??
      new S3ArtifactStore({ ...s3, source, useProxy });
    this.#configuredStores.set(s3, store);
    return store;
  }

  #openInstalled(
    cluster: ClusterStore,
    namespace: string,
    endpoint: string,
    region = 'us-east-1',
  ): S3ArtifactStore {
    const key = [cluster.name, namespace, endpoint, region].join(' ');
    const store =
      this.#environmentStores.get(key) ??
      new S3ArtifactStore({
        endpoint,
        region,
        forcePathStyle: true,
        useProxy: this.#config.artifacts.useProxy,
        credentials: () => readCredentials(cluster, namespace),
        source: `the Secret ${OBJECT_STORE_SECRET} in ${namespace}`,
      });
    this.#environmentStores.set(key, store);
    return store;
  }
}

/** The credentials of the environment's steps. Without them, its files count as unavailable rather than missing. */
async function readCredentials(cluster: ClusterStore, namespace: string) {
  try {
    const credentials = await cluster.readObjectStoreCredentials(namespace);
    return {
      ...credentials,
      expiration: new Date(Date.now() + CREDENTIALS_TTL_MS),
    };
  } catch (error) {
    throw new ServiceUnavailableError(getErrorMessage(error), error);
  }
}

export function createUnreadableStore(reason: string): ArtifactStore {
  const refuse = async () => {
    throw new ServiceUnavailableError(reason);
  };
  return { read: refuse, list: refuse };
}

/** Asks at each read, because every reconcile opens a store, and few read from it. */
function refuseOnProblem(
  store: ArtifactStore,
  findProblem: () => string | undefined,
): ArtifactStore {
  const select = () => {
    const problem = findProblem();
    return problem ? createUnreadableStore(problem) : store;
  };
  return {
    read: (location, options) => select().read(location, options),
    list: (location, options) => select().list(location, options),
  };
}

/** If this may be the wrong store, that is the likeliest cause of a missing bucket or permission. */
function explainRefusals(store: ArtifactStore, warning: string): ArtifactStore {
  const explain = (error: unknown): never => {
    throw error instanceof ForwardedError
      ? new ForwardedError(warning, error)
      : error;
  };
  return {
    read: (location, options) => store.read(location, options).catch(explain),
    list: (location, options) => store.list(location, options).catch(explain),
  };
}
