import type {
  ManifestRequest,
  ObjectKey,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError, NotAllowedError } from '@backstage/errors';
import type { ClusterObjects } from '../../core/kube/ClusterObjects';
import { KINDS, type KindInfo } from '../../core/kube/kinds';
import type { ProvisioningConfig } from '../../core/config/provisioningConfig';
import { inOrder } from './environmentKinds';
import { outOfBounds, unsafe } from './guard';
import {
  keyOf,
  nameOf,
  namespaceOf,
  type Manifest,
  type ManifestProblem,
} from './manifests';
import { readManifests } from './readManifests';
import { judged } from './refusal';
import { readSecretPlan, secretsFor } from './secretValues';
import type { Author, Item, Work } from './work';

const MAX_TOLD = 20;

/** What the checks of a request need. */
interface Judges {
  objects: ClusterObjects;
  config: ProvisioningConfig;
}

/** Checks a request and throws with all problems. Only reads from the cluster. */
export async function readWork(
  request: ManifestRequest,
  author: Author,
  { objects, config }: Judges,
): Promise<Work> {
  const { read, problems } = readManifests(
    request.manifests,
    request.namespace,
  );
  problems.push(
    ...read.flatMap(({ manifest, path }) => [
      ...outOfBounds(manifest, path, config),
      ...unsafe(manifest, path),
    ]),
  );
  refuse(problems);

  const paths = new Map(read.map(({ manifest, path }) => [manifest, path]));
  const items: Item[] = [];
  for (const manifest of inOrder([...paths.keys()])) {
    const path = paths.get(manifest) ?? '';
    const kind = await objects.kindOf(manifest);
    const secret = readSecretPlan(
      manifest,
      path,
      secretsFor(config, namespaceOf(manifest)),
    );
    if (secret.problem) problems.push(secret.problem);
    problems.push(
      ...servedProblems(manifest, path, kind),
      ...(await roleProblems(manifest, path, objects)),
    );
    if (kind)
      items.push({ manifest, key: keyOf(manifest), kind, secret: secret.plan });
  }
  refuse(problems);
  return {
    items,
    namespaces: [...new Set([...paths.keys()].map(namespaceOf))],
    author,
    prune: request.prune,
    replaceEdits: request.replaceEdits,
  };
}

/** Finds the kinds of objects for a status request. Throws if templates may not touch one. */
export async function readKeys(
  keys: readonly ObjectKey[],
  { objects, config }: Judges,
): Promise<Array<{ key: ObjectKey; kind: KindInfo }>> {
  const { read, problems } = readManifests(
    keys.map(({ apiVersion, kind, name, namespace }) => ({
      apiVersion,
      kind,
      metadata: { name, ...(namespace && { namespace }) },
    })),
    undefined,
  );
  problems.push(
    ...read.flatMap(({ manifest, path }) =>
      outOfBounds(manifest, path, config),
    ),
  );
  refuse(problems);
  const keyKinds: Array<{ key: ObjectKey; kind: KindInfo }> = [];
  for (const { manifest, path } of read) {
    const kind = await objects.kindOf(manifest);
    problems.push(...servedProblems(manifest, path, kind));
    if (kind) keyKinds.push({ key: keyOf(manifest), kind });
  }
  refuse(problems);
  return keyKinds;
}

/** A binding to a missing role grants nothing, and the API server does not report that. */
async function roleProblems(
  { kind, roleRef }: Manifest,
  path: string,
  objects: ClusterObjects,
): Promise<ManifestProblem[]> {
  if (kind !== 'RoleBinding') return [];
  const authorization = await objects.may({
    verb: 'bind',
    group: 'rbac.authorization.k8s.io',
    resource: 'clusterroles',
    namespace: '',
  });
  // Without authorization, roles have no effect.
  if (authorization === undefined) return [];
  const { name } = roleRef as { name: string };
  const reading = await judged(() =>
    objects.read(KINDS.clusterRoles, { name }),
  );
  // The account may not read roles.
  if ('refusal' in reading || reading.value) return [];
  return [
    {
      path: `${path}.roleRef`,
      message: `needs the ClusterRole ${name}, which does not exist in the cluster. An administrator must apply install/ first (kubectl apply --server-side -k install)`,
    },
  ];
}

function servedProblems(
  manifest: Manifest,
  path: string,
  kind: KindInfo | undefined,
): ManifestProblem[] {
  if (!kind)
    return [
      {
        path: `${path}.kind`,
        message: `the cluster does not have the kind ${manifest.kind} of ${manifest.apiVersion}. Check that its CustomResourceDefinition is installed`,
      },
    ];
  if (kind.namespaced || kind.kind === 'Namespace') return [];
  return [
    {
      path: `${path}.kind`,
      message: `${nameOf(
        keyOf(manifest),
      )} is a cluster-wide object. An administrator must apply it`,
      forbidden: true,
    },
  ];
}

function refuse(problems: readonly ManifestProblem[]): void {
  if (problems.length === 0) return;
  const lines = problems
    .slice(0, MAX_TOLD)
    .map(({ path, message }) => `${path}: ${message}`);
  if (problems.length > MAX_TOLD)
    lines.push(`and ${problems.length - MAX_TOLD} more`);
  const text = lines.join('; ');
  throw problems.some(({ forbidden }) => forbidden)
    ? new NotAllowedError(text)
    : new InputError(text);
}
