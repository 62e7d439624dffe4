import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import {
  ForwardedError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import { findLocalS3Service } from '../../domain/pipeline/findLocalS3Service';
import { getErrorMessage } from '../../domain/text';
import type { ClusterStore } from '../../kube/ClusterStore';
import { findEnvironment } from '../../kube/templates';
import { S3ArtifactStore } from './S3ArtifactStore';

/** The AWS SDK reads credentials again five minutes before they expire. Those of a Secret can change at any time. */
const CREDENTIALS_TTL_MS = 6 * 60_000;
/** Maximum number of cached clients. Each has its own connections, which close when idle. */
const MAX_CLIENTS = 100;

interface Options {
  /** The shared S3 store from the config. */
  shared: ArtifactStore | undefined;
  /**
   * The URL of environments' own object stores, with `{service}` and `{namespace}`. Never take it from an environment's
   * ConfigMap: its authors could make the backend call any address.
   */
  environmentEndpoint: string | undefined;
}

/** Resolves the S3 store of each environment: the shared one, or the environment's own. */
export class ArtifactStores {
  readonly #options: Options;
  readonly #environmentStores = new Map<string, S3ArtifactStore>();

  constructor(options: Options) {
    this.#options = options;
  }

  /** Undefined if none is configured. */
  forNamespace(
    cluster: ClusterStore,
    namespace: string,
  ): ArtifactStore | undefined {
    const { shared, environmentEndpoint } = this.#options;
    const { service, region } = getStoreLocation(cluster, namespace);
    if (service === undefined)
      return shared instanceof S3ArtifactStore
        ? shared.inRegion(region)
        : shared;
    if (environmentEndpoint === undefined)
      return createUnreachableStore(namespace);
    const key = [cluster.name, namespace, service, region].join('/');
    const store =
      this.#environmentStores.get(key) ??
      new S3ArtifactStore({
        endpoint: environmentEndpoint
          .replaceAll('{service}', service)
          .replaceAll('{namespace}', namespace),
        region: region ?? 'us-east-1',
        forcePathStyle: true,
        credentials: () => readCredentials(cluster, namespace),
      });
    // The first entry is the least recently used. Downloads may still use it, so it is evicted without being closed.
    this.#environmentStores.delete(key);
    this.#environmentStores.set(key, store);
    const [oldest] = this.#environmentStores.keys();
    if (this.#environmentStores.size > MAX_CLIENTS && oldest)
      this.#environmentStores.delete(oldest);
    return store;
  }

  /** The secrets of an environment's own S3 store. Those of the shared store are in the config. */
  async listSecrets(
    cluster: ClusterStore,
    namespace: string,
  ): Promise<string[]> {
    const { environmentEndpoint } = this.#options;
    const { service } = getStoreLocation(cluster, namespace);
    if (service === undefined || environmentEndpoint === undefined) return [];
    try {
      const credentials = await cluster.readObjectStoreCredentials(namespace);
      return [credentials.secretAccessKey];
    } catch (error) {
      // The backend can't redact a Secret that it can't read.
      if (NotFoundError.is(error) || error instanceof ForwardedError) return [];
      throw error;
    }
  }

  close(): void {
    this.#environmentStores.forEach(store => store.close());
    this.#environmentStores.clear();
  }
}

/** Where an environment stores its files. `service` only if it has its own object store. */
function getStoreLocation(cluster: ClusterStore, namespace: string) {
  const environment = findEnvironment(cluster, namespace);
  const { s3_endpoint: endpoint, s3_region: region } = environment?.data ?? {};
  return { service: findLocalS3Service(endpoint, namespace), region };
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

function createUnreachableStore(namespace: string): ArtifactStore {
  const refuse = async () => {
    throw new ServiceUnavailableError(
      `The environment ${namespace} has its own S3 storage, but its URL isn't configured. Set agentWorkloads.artifacts.environmentEndpoint in app-config`,
    );
  };
  return { read: refuse, list: refuse };
}
