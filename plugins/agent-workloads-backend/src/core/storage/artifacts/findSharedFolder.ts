import {
  DEFAULT_PREFIX,
  ENVIRONMENT_CONFIGMAP,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import type { ClusterStore } from '../../kube/ClusterStore';
import { listConnections } from '../../kube/namespaces/listNamespaces';
import {
  isSameStore,
  selectConnectedStore,
  selectStore,
  type StoreSelection,
  type StoresConfig,
} from './selectStore';

/** Where a namespace keeps its files. */
interface Folder {
  cluster: string;
  namespace: string;
  bucket?: string;
  prefix?: string;
  selectStore(): StoreSelection;
}

/**
 * Says so if a connection's prefix includes the files of another connection or of an environment, in any cluster. A
 * Workflow can name any key as its output, so the backend would show those files.
 */
export function findSharedFolder(
  config: StoresConfig,
  connection: Connection,
  clusters: readonly ClusterStore[],
): string | undefined {
  const { cluster, namespace, artifacts } = connection;
  const own = selectConnectedStore(config, connection);
  if (!artifacts || own.kind !== 'configured') return undefined;
  const { bucket, prefix } = artifacts;
  const isShared = clusters
    .flatMap(store => listFolders(config, store))
    .some(
      other =>
        (other.cluster !== cluster || other.namespace !== namespace) &&
        other.bucket === bucket &&
        other.prefix?.startsWith(prefix) &&
        isSameStore(own.s3, other.selectStore()),
    );
  return isShared
    ? `The backend reads no files for ${namespace} in the cluster ${cluster}, because s3://${bucket}/${prefix} also has those of another connected namespace or an environment. Give the connection an artifacts.prefix of its own, such as ${cluster}/${namespace}, and start Argo's keyFormat with it`
    : undefined;
}

function listFolders(config: StoresConfig, store: ClusterStore): Folder[] {
  const cluster = store.name;
  const connected = listConnections(store).map(connection => ({
    cluster,
    namespace: connection.namespace,
    ...connection.artifacts,
    selectStore: () => selectConnectedStore(config, connection),
  }));
  const environments = store.environments
    .list()
    .filter(({ metadata }) => metadata.name === ENVIRONMENT_CONFIGMAP)
    .map(({ metadata: { namespace = '' }, data }) => ({
      cluster,
      namespace,
      bucket: data?.bucket,
      prefix: `${DEFAULT_PREFIX}/${namespace}/`,
      selectStore: () =>
        selectStore(config, {
          cluster,
          namespace,
          s3Endpoint: data?.s3_endpoint,
        }),
    }));
  return [...connected, ...environments];
}
