import type { S3Config } from '../../config/artifactsConfig';
import { isHttpUrl } from '../../config/configValues';
import type { AgentWorkloadsConfig } from '../../config/readConfig';
import { matchesGlob } from '../../domain/matchesGlob';
import { findLocalS3Service } from '../../domain/pipeline/findLocalS3Service';
import { findAwsDomain, resolveAwsEndpoint } from './awsEndpoint';
import type { Connection } from '../../domain/pipeline/connected/Connection';

const SHARED_KEY = 'agentWorkloads.artifacts.s3';
const STORES_KEY = 'agentWorkloads.artifacts.stores';

export type StoresConfig = Pick<
  AgentWorkloadsConfig,
  'artifacts' | 'provisioning'
>;

interface EnvironmentStorage {
  cluster: string;
  namespace: string;
  /** The URL that the environment's pods use. */
  s3Endpoint: string | undefined;
  /** The backend reads no Secret in a connected namespace, so it needs the store in its config. */
  isConnected?: boolean;
}

export type StoreSelection =
  | { kind: 'configured'; s3: S3Config; configKey: string; warning?: string }
  | { kind: 'installed'; endpoint: string; warning?: undefined }
  | { kind: 'unreadable'; warning: string }
  | { kind: 'none'; warning?: string };

/**
 * Selects the store from which the backend reads an environment's files. The environment's URL only chooses among the
 * URLs in the config. If the backend called it, the environment's editors could send the backend to any address.
 */
export function selectStore(
  config: StoresConfig,
  environment: EnvironmentStorage,
): StoreSelection {
  const { s3, stores, environmentEndpoint } = config.artifacts;
  const { cluster, namespace, s3Endpoint } = environment;
  const listed = stores.find(
    store =>
      isServedAt(store.s3, s3Endpoint) &&
      matchesGlob(store.namespaces, namespace) &&
      (store.clusters?.includes(cluster) ?? true),
  );
  if (listed) {
    const configKey = `${STORES_KEY}[${stores.indexOf(listed)}]`;
    return { kind: 'configured', s3: listed.s3, configKey };
  }

  const service = findLocalS3Service(s3Endpoint, namespace);
  if (service !== undefined && !environment.isConnected)
    return selectInstalledStore(environmentEndpoint, service, namespace);

  const warning =
    !s3Endpoint || isSharedStore(config, environment)
      ? undefined
      : describeUnknownStore(config, environment);
  // An unknown URL may be another address of the shared store, so the backend still looks there.
  if (s3) return { kind: 'configured', s3, configKey: SHARED_KEY, warning };
  return warning && stores.length > 0
    ? { kind: 'unreadable', warning }
    : { kind: 'none', warning };
}

/** Selects the store of a connected namespace. A bucket without credentials is unreadable, not empty. */
export function selectConnectedStore(
  config: StoresConfig,
  { cluster, namespace, artifacts }: Connection,
): StoreSelection {
  if (!artifacts) return { kind: 'none' };
  const selection = selectStore(config, {
    cluster,
    namespace,
    s3Endpoint: artifacts.endpoint,
    isConnected: true,
  });
  if (selection.kind !== 'none') return selection;
  return {
    kind: 'unreadable',
    warning: `The backend has no credentials for the bucket ${artifacts.bucket}, so gates with files can't open in ${namespace}. Set ${SHARED_KEY} in app-config, or add the store to ${STORES_KEY} and set the connection's artifacts.endpoint`,
  };
}

/** Says why the backend can't read an environment's S3 store, and which config fixes that. Contacts nothing. */
export function findStoreWarning(
  config: StoresConfig,
  environment: EnvironmentStorage,
): string | undefined {
  return selectStore(config, environment).warning;
}

/** Whether both read from the same S3 server, if with different credentials. */
export function isSameStore(s3: S3Config, other: StoreSelection): boolean {
  if (other.kind === 'installed') return isServedAt(s3, other.endpoint);
  if (other.kind !== 'configured') return false;
  return isServedAt(
    s3,
    other.s3.endpoint ?? resolveAwsEndpoint(other.s3.region),
  );
}

function selectInstalledStore(
  urlTemplate: string | undefined,
  service: string,
  namespace: string,
): StoreSelection {
  if (urlTemplate === undefined)
    return {
      kind: 'unreadable',
      warning: `The backend has no URL for the S3 server in the environment ${namespace}, so gates can't open there. Set agentWorkloads.artifacts.environmentEndpoint in app-config`,
    };
  const endpoint = urlTemplate
    .replaceAll('{service}', service)
    .replaceAll('{namespace}', namespace);
  return { kind: 'installed', endpoint };
}

function isSharedStore(
  { artifacts, provisioning }: StoresConfig,
  { cluster, s3Endpoint }: EnvironmentStorage,
): boolean {
  if (!artifacts.s3) return false;
  if (isServedAt(artifacts.s3, s3Endpoint)) return true;
  // The platform may also offer a listed store.
  if (isListed(artifacts, s3Endpoint)) return false;
  return provisioning.sharedServices.some(
    shared =>
      shared.cluster === cluster &&
      isSameServer(shared.values.s3Endpoint, s3Endpoint),
  );
}

function describeUnknownStore(
  { artifacts }: StoresConfig,
  { cluster, namespace, s3Endpoint }: EnvironmentStorage,
): string {
  // The rest of a URL can contain a password.
  const origin = parseOrigin(s3Endpoint) ?? 'of this environment';
  if (isListed(artifacts, s3Endpoint))
    return `The backend may not read the S3 store ${origin} for the namespace ${namespace} in the cluster ${cluster}, so gates can't open there. Allow both in the store's entry in ${STORES_KEY} in app-config`;
  if (!artifacts.s3)
    return `The backend has no credentials for the S3 store ${origin}, so it can't read proposals or evidence. Set ${SHARED_KEY} in app-config, or add the store to ${STORES_KEY}`;
  return `The backend doesn't know the S3 store ${origin}, and looks for files in the shared store. If these are different stores, gates can't open until you add it to ${STORES_KEY} in app-config. Otherwise, set ${SHARED_KEY}.podEndpoint to this URL`;
}

function isListed(
  { stores }: StoresConfig['artifacts'],
  url: string | undefined,
): boolean {
  return stores.some(({ s3 }) => isServedAt(s3, url));
}

function isServedAt(s3: S3Config, url: string | undefined): boolean {
  const { endpoint = resolveAwsEndpoint(s3.region), podEndpoint } = s3;
  return isSameServer(endpoint, url) || isSameServer(podEndpoint, url);
}

/** The regions of AWS count as one server, because the same credentials work in each. */
function isSameServer(...urls: [unknown, unknown]): boolean {
  const [first, second] = urls
    .map(parseOrigin)
    .map(origin => origin && (findAwsDomain(origin) ?? origin));
  return first !== undefined && first === second;
}

function parseOrigin(url: unknown): string | undefined {
  return typeof url === 'string' && isHttpUrl(url)
    ? new URL(url).origin
    : undefined;
}
