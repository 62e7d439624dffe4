import type { Connection } from '../pipeline/connected/Connection';
import { truncate } from '../text';
import type { ArgoArtifact, ArgoNode, Workflow } from '../argo/types';
import { findNodeTemplate } from '../argo/templates/resolveTemplate';
import { CLOUD_STORAGE_URL, isCloudStorage } from './cloudStorage';
import { isInFolder } from './RunArtifact';

/** By Argo's field for each kind of location. If there are several, Argo uses the first in this order. */
const STORES: Readonly<Record<string, string>> = {
  artifactory: 'Artifactory',
  azure: 'Azure Blob Storage',
  git: 'Git',
  gcs: 'Google Cloud Storage',
  hdfs: 'HDFS',
  http: 'an HTTP server',
  oss: 'Alibaba Cloud OSS',
  raw: 'the Workflow itself',
  s3: 'S3',
  plugin: 'an artifact plugin',
};
/** Those that a connection can allow, with the scheme of their URLs. */
const SCHEMES: Readonly<Record<string, string>> = { s3: 's3', gcs: 'gs' };
const MAX_PATH_LENGTH = 400;

interface ArtifactLocation {
  store: string;
  bucket?: string;
  key: string;
  endpoint?: string;
  /** The endpoint of the run's artifact repository. */
  defaultEndpoint?: string;
}

/** Where Argo stored an output. Undefined for an optional one that the step didn't write. */
export function locateArtifact(
  workflow: Workflow,
  node: ArgoNode,
  output: ArgoArtifact,
): ArtifactLocation | undefined {
  const stated = readLocation(output);
  if (!stated) return undefined;
  const repository = readLocation(
    workflow.status?.artifactRepositoryRef?.artifactRepository,
  );
  const archive = readLocation(
    findNodeTemplate(workflow, node)?.archiveLocation,
  );
  if (!SCHEMES[stated.store]) {
    const base = [stated, archive, repository].find(
      each => each?.store === stated.store && each.bucket,
    );
    return { ...stated, bucket: base?.bucket };
  }
  // Argo takes only the key from a location that is incomplete.
  const own = [stated, archive].find(
    each => each?.bucket && (each.store === 's3' ? each.endpoint : each.key),
  );
  const hasOtherRepository =
    workflow.status?.artifactRepositoryRef?.artifactRepository !== undefined;
  return {
    ...(own ?? repository ?? (hasOtherRepository ? { store: '' } : stated)),
    key: stated.key,
    defaultEndpoint:
      repository?.store === 's3' ? repository.endpoint : undefined,
  };
}

export function readLocation(
  owner: Readonly<Record<string, unknown>> | undefined,
): ArtifactLocation | undefined {
  const store = Object.keys(STORES).find(field => owner?.[field]);
  if (!store) return undefined;
  const fields: Record<string, unknown> = Object(owner?.[store]);
  const read = (...names: string[]) =>
    names
      .map(name => fields[name])
      .find((value): value is string => typeof value === 'string');
  // A URL's user and query can be credentials.
  const url = read('url')?.replace(/\?.*/s, '').split('@').at(-1);
  return {
    store,
    bucket: read('bucket', 'container'),
    key: read('key', 'blob', 'path') ?? url ?? '',
    endpoint: read('endpoint'),
  };
}

/** Why a connection doesn't allow a location. The same key in another bucket is another file. */
export function findConnectionProblem(
  location: ArtifactLocation,
  connection: Connection | undefined,
): string | undefined {
  const allowed = connection?.artifacts;
  const { store, key, endpoint, bucket = allowed?.bucket } = location;
  if (!SCHEMES[store]) return describeOtherStore(location);
  const explain = (reason: string) => describeLocation(location, reason);
  if (!connection) return explain('the namespace is no longer connected');
  if (!allowed)
    return explain(
      "the namespace's connection has no artifacts setting. An administrator can add it",
    );
  if (store === 'gcs' && !isCloudStorage(allowed.endpoint))
    return explain(
      `the connection's artifacts.endpoint isn't ${CLOUD_STORAGE_URL}. An administrator can set it`,
    );
  if (bucket !== allowed.bucket)
    return explain(`the connection's artifacts.bucket is ${allowed.bucket}`);
  const expected = allowed.endpoint ?? location.defaultEndpoint;
  if (endpoint && expected && toServer(endpoint) !== toServer(expected))
    return explain(
      `on the server ${toServer(endpoint)} instead of ${toServer(expected)}`,
    );
  if (
    isInFolder({ key: key.replace(/\/$/, ''), isPlain: true }, allowed.prefix)
  )
    return undefined;
  return describeKeyProblem(
    location,
    allowed.prefix,
    "To show such files from now on, an administrator can start Argo's keyFormat with that prefix. If no other namespace uses the bucket, they can instead set the connection's artifacts.prefix to ''",
  );
}

/** Why the backend doesn't read a key that `isInFolder` refuses. */
export function describeKeyProblem(
  location: ArtifactLocation,
  prefix: string,
  remedy: string,
): string {
  return describeLocation(
    location,
    location.key.startsWith(prefix)
      ? "Backstage doesn't read keys that are ambiguous, for example because of .., // or invisible characters"
      : `Backstage may only read keys that start with ${prefix}. ${remedy}`,
  );
}

function describeLocation(location: ArtifactLocation, reason: string): string {
  return `It is stored at ${formatLocation(location)}, but ${reason}.`;
}

/** For a store that no setting makes readable. */
export function describeOtherStore({
  store,
  bucket,
  key,
}: ArtifactLocation): string {
  const path = truncate(
    [bucket, key].filter(Boolean).join('/'),
    MAX_PATH_LENGTH,
  );
  return `It is stored in ${STORES[store] ?? 'an unknown repository'}${
    path && ` at ${path}`
  }, and Backstage can only read S3.`;
}

export function formatLocation({
  store,
  bucket,
  key,
}: ArtifactLocation): string {
  return truncate(
    bucket ? `${SCHEMES[store]}://${bucket}/${key}` : key,
    MAX_PATH_LENGTH,
  );
}

/** Argo's endpoints have no scheme. A bucket's name is unique in all regions of AWS. */
function toServer(endpoint: string): string {
  const [host = ''] = String(endpoint)
    .toLowerCase()
    .replace(/^https?:\/\//, '')
    .split('/');
  const server = host
    .replace(/:(80|443)$/, '')
    .replace(/\.svc(\.cluster\.local)?(?=:|$)/, '');
  return /^s3[.-](.*\.)?amazonaws\.com$/.test(server)
    ? 's3.amazonaws.com'
    : server;
}
