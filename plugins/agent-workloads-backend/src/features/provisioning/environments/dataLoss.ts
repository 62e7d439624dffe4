import { ENVIRONMENT_CONFIGMAP } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isRecord } from '../../../core/domain/isRecord';
import { findLocalS3Service } from '../../../core/domain/pipeline/findLocalS3Service';
import type {
  ClusterObjects,
  KubeObject,
} from '../../../core/kube/ClusterObjects';
import type { ClusterStore, ConfigMap } from '../../../core/kube/ClusterStore';
import { KINDS, namespacedKind } from '../../../core/kube/kinds';

export const UNKNOWN_DATA_LOSS =
  "Couldn't check where its data is stored. Files and databases in its namespace are deleted with it.";

const S3_SERVERS = ['minio', 'versitygw'];
const DATABASE = 'postgres';
const STATEFUL_SETS = namespacedKind('apps/v1', 'StatefulSet');

/** Undefined if the environment is gone. A failed read promises nothing, and blocks no removal. */
export async function readDataLoss(
  objects: ClusterObjects,
  store: ClusterStore,
  namespace: string,
): Promise<string[] | undefined> {
  try {
    const [configMap, services, volumes] = await Promise.all([
      objects.read(KINDS.configMaps, {
        namespace,
        name: ENVIRONMENT_CONFIGMAP,
      }),
      objects.list(STATEFUL_SETS, { namespace }),
      objects.list(KINDS.claims, { namespace }),
    ]);
    return (
      configMap &&
      describeDataLoss(store, namespace, [configMap, ...services, ...volumes])
    );
  } catch {
    return [UNKNOWN_DATA_LOSS];
  }
}

/** Says which data goes with an environment. It looks at what exists, because a service outlives its configuration. */
export function describeDataLoss(
  store: Pick<ClusterStore, 'environments'>,
  namespace: string,
  objects: readonly KubeObject[] = [],
): string[] {
  const data = objects.find(
    ({ kind, metadata }) =>
      kind === 'ConfigMap' && metadata.name === ENVIRONMENT_CONFIGMAP,
  )?.data;
  if (!isRecord(data)) return [UNKNOWN_DATA_LOSS];
  const listNames = (kind: string): string[] =>
    objects
      .filter(object => object.kind === kind)
      .map(({ metadata }) => metadata.name);
  const volumes = listNames(KINDS.claims.kind);
  const isInstalled = (service: string): boolean =>
    listNames(STATEFUL_SETS.kind).includes(service) ||
    volumes.includes(toVolumeName(service));
  const servers = S3_SERVERS.filter(isInstalled);
  const otherVolumes = volumes.filter(
    name => ![...S3_SERVERS, DATABASE].map(toVolumeName).includes(name),
  );
  // Only a count, because the reader may not be allowed to see them.
  const dependents = listDependentEnvironments(store, namespace).length;
  return [
    ...servers.map(
      name => `Its S3 server ${name} is deleted with all its files.`,
    ),
    describeBucket(data, namespace, servers.length + otherVolumes.length > 0),
    isInstalled(DATABASE) &&
      'Its PostgreSQL database is deleted with all its data.',
    otherVolumes.length > 0 &&
      `These volumes are deleted: ${otherVolumes.join(', ')}.`,
    dependents > 0 &&
      `${
        dependents === 1
          ? '1 other environment uses'
          : `${dependents} other environments use`
      } its S3 server or database. That data is deleted too.`,
  ].filter(text => text !== false);
}

/** The other environments whose S3 server or database is a Service of this namespace. */
export function listDependentEnvironments(
  { environments }: Pick<ClusterStore, 'environments'>,
  namespace: string,
): ConfigMap[] {
  return environments
    .list()
    .filter(
      ({ metadata, data = {} }) =>
        metadata.namespace !== namespace &&
        [data.s3_endpoint, data.postgres_dsn].some(url =>
          isInNamespace(url, namespace),
        ),
    );
}

function describeBucket(
  { bucket, s3_endpoint: endpoint }: Record<string, unknown>,
  namespace: string,
  hasStorage: boolean,
): string {
  if (!bucket) return 'It has no bucket, so the logs of its runs are deleted.';
  if (typeof endpoint !== 'string' || !parseHostname(endpoint))
    return `It's unknown where the bucket ${bucket} is, so its files may be deleted.`;
  if (
    findLocalS3Service(endpoint, namespace) ||
    isInNamespace(endpoint, namespace)
  )
    return `The bucket ${bucket} is in this namespace, so the reports, logs and approval evidence in it are deleted.`;
  // An Ingress or an IP address can lead back to the namespace.
  return hasStorage
    ? `Files in the bucket ${bucket} at ${parseHostname(
        endpoint,
      )} are kept, unless that address leads into this namespace.`
    : `Files in the bucket ${bucket} are kept.`;
}

/** Matches `service.namespace`, and longer names in any cluster domain. */
function isInNamespace(url: string | undefined, namespace: string): boolean {
  const host = parseHostname(url);
  return (
    host.split('.').slice(1).join('.') === namespace ||
    `${host}.`.includes(`.${namespace}.svc.`)
  );
}

function parseHostname(url: string = ''): string {
  return URL.canParse(url) ? new URL(url).hostname : '';
}

function toVolumeName(service: string): string {
  return `data-${service}-0`;
}
