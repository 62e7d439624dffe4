import { LABELS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import type {
  ClusterObjects,
  KubeObject,
} from '../../../core/kube/ClusterObjects';
import { KINDS } from '../../../core/kube/kinds';
import type { Clock } from '../../../core/runtime/Clock';
import { getManifestNamespace } from './manifests';
import { tryKubeCall } from './kubeFailures';
import type { ApplyItem } from './ApplyPlan';

/** The API server can check objects only if their namespace exists and the account has permissions in it. */
export type NamespaceAccessState = 'missing' | 'unbound' | 'ready';

/** By namespace. */
export type AccessByNamespace = ReadonlyMap<string, NamespaceAccessState>;

/** The authorizer learns about a new RoleBinding with a delay. */
const RBAC_TIMEOUT_MS = 10_000;
const RBAC_POLL_INTERVAL_MS = 200;

/**
 * Reads the state of each namespace. Throws if one exists but is not an environment: the request would make it one, and
 * the provisioner could then delete it. With install/, the cluster also denies this to the provisioner account.
 */
export async function readNamespaceAccess(
  objects: ClusterObjects,
  namespaces: readonly string[],
): Promise<AccessByNamespace> {
  const access = new Map<string, NamespaceAccessState>();
  for (const name of namespaces) {
    const reading = await tryKubeCall(() =>
      objects.read(KINDS.namespaces, { name }),
    );
    if ('value' in reading) assertEnvironment(reading.value);
    // If the account may not read it, the write will show whether it exists.
    const exists = 'failure' in reading || reading.value !== undefined;
    const bound = exists && (await hasProvisionerPermissions(objects, name));
    const unready = exists ? 'unbound' : 'missing';
    access.set(name, bound ? 'ready' : unready);
  }
  return access;
}

function assertEnvironment(namespace: KubeObject | undefined): void {
  if (!namespace) return;
  const { name, labels, deletionTimestamp } = namespace.metadata;
  if (deletionTimestamp)
    throw new ConflictError(
      `The environment ${name} is being removed. Wait until it is gone, or choose another name. The task that removes it says what is still there`,
    );
  if (labels?.[LABELS.environment] !== 'true')
    throw new ConflictError(
      `The namespace ${name} exists, but it is not an environment, because it does not have the label ${LABELS.environment}: "true". Choose another name, or ask the owner of the namespace to add the label`,
    );
}

/** Waits for new permissions to take effect. Returns the first namespace where they don't in time. */
export async function waitForPermissions(
  objects: ClusterObjects,
  namespaces: Iterable<string>,
  clock: Clock,
): Promise<string | undefined> {
  const until = clock.now().getTime() + RBAC_TIMEOUT_MS;
  for (const namespace of namespaces) {
    while (!(await hasProvisionerPermissions(objects, namespace))) {
      if (clock.now().getTime() >= until) return namespace;
      await new Promise<void>(resolve =>
        clock.schedule(resolve, RBAC_POLL_INTERVAL_MS),
      );
    }
  }
  return undefined;
}

/** Checks one permission that every environment grants to the provisioner. */
async function hasProvisionerPermissions(
  objects: ClusterObjects,
  namespace: string,
): Promise<boolean> {
  const allowed = await objects.checkAccess({
    verb: 'patch',
    group: 'argoproj.io',
    resource: 'workflowtemplates',
    namespace,
  });
  return allowed !== false;
}

/** Whether the API server can check an object before anything is applied. */
export function canDryRun(
  { manifest }: ApplyItem,
  access: AccessByNamespace,
): boolean {
  const state = access.get(getManifestNamespace(manifest));
  return (
    manifest.kind === 'Namespace' ||
    state === 'ready' ||
    (state === 'unbound' && manifest.kind === 'RoleBinding')
  );
}

/** Whether other objects need this one first: a Namespace, or the RoleBindings in it. */
export function isNamespacePrerequisite(
  { manifest }: ApplyItem,
  access: AccessByNamespace,
): boolean {
  return (
    manifest.kind === 'Namespace' ||
    (manifest.kind === 'RoleBinding' &&
      access.get(getManifestNamespace(manifest)) !== 'ready')
  );
}

export const formatMissingRoleBinding = (namespace: string) =>
  `The provisioner has no permissions in the namespace ${namespace}. Add a RoleBinding that gives it the ClusterRole agent-workloads-provisioner-environment`;

/** The message for an object that the API server can't check yet. */
export function describeSkippedDryRun(
  { manifest }: ApplyItem,
  access: AccessByNamespace,
): string {
  const namespace = getManifestNamespace(manifest);
  return access.get(namespace) === 'missing'
    ? `The API server can't check this yet, because the namespace ${namespace} does not exist yet`
    : `The API server can't check this yet, because the provisioner has no permissions in the namespace ${namespace} yet`;
}
