import type {
  ManifestRequest,
  ObjectKey,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError, NotAllowedError } from '@backstage/errors';
import type { ProvisioningConfig } from '../../../core/config/provisioningConfig';
import type { ClusterObjects } from '../../../core/kube/ClusterObjects';
import { KINDS, type KindInfo } from '../../../core/kube/kinds';
import { sortByApplyOrder } from './environmentKinds';
import { assertPoliciesWritable } from './governancePermissions';
import {
  type BackendUsers,
  checkAllowlist,
  checkManifestSafety,
} from './manifestRestrictions';
import {
  formatKindAndName,
  getManifestNamespace,
  toObjectKey,
  type Manifest,
  type ManifestProblem,
} from './manifests';
import { readManifests } from './readManifests';
import { tryKubeCall } from './kubeFailures';
import { readSecretPlan, getNamespaceSecrets } from './secretValues';
import { indexTemplates, withTemplate } from './templateAttribution';
import type { ManifestAuthor, ApplyItem, ApplyPlan } from './ApplyPlan';
import { formatApplyCommand } from '../../../core/runtime/installerCommands';

const MAX_REPORTED_PROBLEMS = 20;

/** What the checks of a request need. */
export interface ValidationContext {
  objects: ClusterObjects;
  config: ProvisioningConfig;
  sharedValues?: BackendUsers;
}

/** Checks a request and throws with all problems. Only reads from the cluster. */
export async function buildApplyPlan(
  request: ManifestRequest,
  author: ManifestAuthor,
  { objects, config, sharedValues }: ValidationContext,
): Promise<ApplyPlan> {
  const { manifests, problems } = readManifests(
    request.manifests,
    request.namespace,
  );
  problems.push(
    ...manifests.flatMap(({ manifest, path }) => [
      ...checkAllowlist(manifest, path, config),
      ...checkManifestSafety(manifest, path, sharedValues),
    ]),
  );
  throwIfProblems(problems);
  for (const { manifest } of manifests)
    assertPoliciesWritable(manifest, author);

  const paths = new Map(
    manifests.map(({ manifest, path }) => [manifest, path]),
  );
  const templates = indexTemplates([...paths.keys()]);
  const items: ApplyItem[] = [];
  for (const manifest of sortByApplyOrder([...paths.keys()])) {
    const path = paths.get(manifest) ?? '';
    const kind = await objects.discoverKind(manifest);
    const secret = readSecretPlan(
      manifest,
      path,
      getNamespaceSecrets(config, getManifestNamespace(manifest)),
    );
    if (secret.problem) problems.push(secret.problem);
    problems.push(
      ...checkKindServed(manifest, path, kind),
      ...(await checkRoleExists(manifest, path, objects)),
    );
    if (!kind) continue;
    items.push({
      manifest: withTemplate(
        manifest,
        templates.get(getManifestNamespace(manifest)),
      ),
      key: toObjectKey(manifest),
      kind,
      secret: secret.plan,
    });
  }
  throwIfProblems(problems);
  return {
    items,
    namespaces: [...new Set([...paths.keys()].map(getManifestNamespace))],
    author,
    prune: request.prune,
    replaceEdits: request.replaceEdits,
    overwrite: request.overwrite,
    renewSecrets: request.renewSecrets,
  };
}

/** Finds the kinds of objects for a status request. Throws if templates may not touch one. */
export async function resolveObjectKinds(
  keys: readonly ObjectKey[],
  { objects, config }: ValidationContext,
): Promise<Array<{ key: ObjectKey; kind: KindInfo }>> {
  const { manifests, problems } = readManifests(
    keys.map(({ apiVersion, kind, name, namespace }) => ({
      apiVersion,
      kind,
      metadata: { name, ...(namespace && { namespace }) },
    })),
    undefined,
  );
  problems.push(
    ...manifests.flatMap(({ manifest, path }) =>
      checkAllowlist(manifest, path, config),
    ),
  );
  throwIfProblems(problems);
  const keyKinds: Array<{ key: ObjectKey; kind: KindInfo }> = [];
  for (const { manifest, path } of manifests) {
    const kind = await objects.discoverKind(manifest);
    problems.push(...checkKindServed(manifest, path, kind));
    if (kind) keyKinds.push({ key: toObjectKey(manifest), kind });
  }
  throwIfProblems(problems);
  return keyKinds;
}

/** A binding to a missing role grants nothing, and the API server does not report that. */
async function checkRoleExists(
  { kind, roleRef }: Manifest,
  path: string,
  objects: ClusterObjects,
): Promise<ManifestProblem[]> {
  if (kind !== 'RoleBinding') return [];
  const authorization = await objects.checkAccess({
    verb: 'bind',
    group: 'rbac.authorization.k8s.io',
    resource: 'clusterroles',
    namespace: '',
  });
  // Without authorization, roles have no effect.
  if (authorization === undefined) return [];
  const { name } = roleRef as { name: string };
  const reading = await tryKubeCall(() =>
    objects.read(KINDS.clusterRoles, { name }),
  );
  // The account may not read roles.
  if ('failure' in reading || reading.value) return [];
  return [
    {
      path: `${path}.roleRef`,
      message: `needs the ClusterRole ${name}, which does not exist in the cluster. An administrator must apply install/ first (${formatApplyCommand('install')})`,
    },
  ];
}

function checkKindServed(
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
      message: `${formatKindAndName(
        toObjectKey(manifest),
      )} is a cluster-wide object. An administrator must apply it`,
      forbidden: true,
    },
  ];
}

function throwIfProblems(problems: readonly ManifestProblem[]): void {
  if (problems.length === 0) return;
  const lines = problems
    .slice(0, MAX_REPORTED_PROBLEMS)
    .map(({ path, message }) => `${path}: ${message}`);
  if (problems.length > MAX_REPORTED_PROBLEMS)
    lines.push(`and ${problems.length - MAX_REPORTED_PROBLEMS} more`);
  const text = lines.join('; ');
  throw problems.some(({ forbidden }) => forbidden)
    ? new NotAllowedError(text)
    : new InputError(text);
}
