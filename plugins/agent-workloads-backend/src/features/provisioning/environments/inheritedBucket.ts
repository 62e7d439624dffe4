import { ConflictError } from '@backstage/errors';
import type {
  ManifestRequest,
  ObjectMeta,
  SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readRoleAnnotations } from '../../../core/api/permissions/roles/readRoleAnnotations';
import { findLocalS3Service } from '../../../core/domain/pipeline/findLocalS3Service';
import type { ClusterStore } from '../../../core/kube/ClusterStore';
import { findEnvironment } from '../../../core/kube/templates';
import type {
  History,
  HistoryFilter,
} from '../../../core/storage/history/History';
import { getData, isEnvironmentConfigMap } from '../apply/manifests';
import { readManifests } from '../apply/readManifests';

// A bucket's default name comes from the namespace, and its files outlive a removal. Steps can read the whole bucket.

const MAX_SCOPES = 100;

interface Environment {
  metadata: Partial<ObjectMeta>;
  data?: Record<string, string>;
}

/** Refuses to create an environment in a bucket with the files of another team's earlier environment. */
export async function assertBucketsNotInherited(
  history: History,
  store: ClusterStore,
  request: ManifestRequest,
): Promise<void> {
  const { manifests } = readManifests(request.manifests, request.namespace);
  for (const { manifest } of manifests) {
    const { namespace = '', annotations } = manifest.metadata;
    if (!isEnvironmentConfigMap(manifest)) continue;
    const data = getData(manifest);
    const existing = findEnvironment(store, namespace);
    if (existing && existing.data?.bucket === data.bucket) continue;
    const { creationTimestamp } = existing?.metadata ?? {};
    const metadata = { namespace, annotations, creationTimestamp };
    if (await isBucketInherited(history, store.name, { metadata, data }))
      throw new ConflictError(
        `${describe(data.bucket)}. Enter another name under "Bucket"`,
      );
  }
}

/** Finds the same fault in an environment that was applied with `kubectl` or GitOps. */
export async function checkInheritedBucket(
  history: History,
  store: ClusterStore,
  namespace: string,
): Promise<SetupLine[]> {
  const environment = findEnvironment(store, namespace);
  if (!environment) return [];
  if (!(await isBucketInherited(history, store.name, environment))) return [];
  return [
    {
      what: describe(environment.data?.bucket),
      healthy: true,
      warning: true,
      reason: 'Give it another bucket, unless it was restored from a backup',
    },
  ];
}

function describe(bucket = ''): string {
  return `The bucket ${bucket} has the files of an earlier environment of this name, which belong to another owner. This environment's steps could read and change them`;
}

async function isBucketInherited(
  history: History,
  cluster: string,
  { metadata, data = {} }: Environment,
): Promise<boolean> {
  const { namespace = '', creationTimestamp } = metadata;
  // A server in the namespace is removed with it.
  if (!data.bucket || findLocalS3Service(data.s3_endpoint, namespace))
    return false;
  const { owner } = readRoleAnnotations(metadata);
  const earlier: HistoryFilter[] = [
    { column: 'cluster', values: [cluster] },
    { column: 'namespace', values: [namespace] },
    { privateKind: 'environment' },
    { not: { column: 'owner', values: owner ? [owner] : [] } },
    ...(creationTimestamp ? [{ not: { ownedSince: creationTimestamp } }] : []),
  ];
  const scopes = await history.listRunScopes({
    filter: { allOf: earlier },
    limit: MAX_SCOPES,
  });
  // The name can have had several owners, each with a bucket of its own.
  for (const each of new Set(scopes.map(scope => scope.owner ?? ''))) {
    const { items } = await history.list({
      filter: { allOf: [...earlier, { column: 'owner', values: [each] }] },
      limit: 1,
      maxTotal: 1,
    });
    if (items[0]?.bucket === data.bucket) return true;
  }
  return false;
}
