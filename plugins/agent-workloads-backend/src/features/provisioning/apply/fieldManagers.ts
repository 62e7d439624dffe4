import {
  findManifestSource,
  isBackendFieldManager,
  isGitOpsManager,
  isManualEditManager,
  LAST_APPLIED_ANNOTATION,
} from '../../../core/domain/fieldManagers';
import type {
  KubeObject,
  ManagedFields,
} from '../../../core/kube/ClusterObjects';
import { REMOVAL_MANAGER } from './cancelRemovals';
import { SECRETS_MANAGER } from './secretValues';

type ManagedObject = Pick<KubeObject, 'metadata'>;

const isOwnManager = (manager: string) =>
  manager === SECRETS_MANAGER || isBackendFieldManager(manager);

const listManagerNames = (entries: readonly ManagedFields[] = []) =>
  entries.flatMap(({ manager }) => manager ?? []);

/** Whether a field manager other than the backend's wrote part of the object. */
export function hasOtherWriters({ metadata }: KubeObject): boolean {
  return listManagerNames(metadata.managedFields).some(
    name => !isOwnManager(name),
  );
}

/** Whether a field manager's changes are manual edits, which a person may overwrite after seeing them. */
export function isManualEditor(
  manager: string,
  object: ManagedObject,
): boolean {
  return !isOwnManager(manager) && !isGitOpsManager(manager, object);
}

/** Whether only a tool outside Backstage applies the object, and `manager` is that tool. */
export function isOnlyAppliedBy(
  manager: string,
  object: ManagedObject,
): boolean {
  return (
    listExternalManagers([object]).includes(manager) &&
    !listManagerNames(object.metadata.managedFields).some(isBackendFieldManager)
  );
}

/**
 * Tools that re-apply the objects, e.g. `argocd-controller` or `kubectl`. They would revert the provisioner's changes.
 */
export function listExternalManagers(
  objects: readonly ManagedObject[],
): string[] {
  const tools = objects.flatMap(({ metadata }) => {
    // Without server-side apply, tools leave this annotation, or a mark of their own.
    const isTool =
      LAST_APPLIED_ANNOTATION in (metadata.annotations ?? {}) ||
      findManifestSource({ metadata }) !== undefined;
    const entries = (metadata.managedFields ?? []).filter(
      ({ operation, subresource }) =>
        operation === 'Apply' || (isTool && !subresource),
    );
    return listManagerNames(entries).filter(
      name =>
        !isManualEditManager(name) &&
        !isOwnManager(name) &&
        name !== REMOVAL_MANAGER,
    );
  });
  return [...new Set(tools)];
}

/** Names what applies an object from outside Backstage, so that people can find its manifests. */
export function describeManager(object: ManagedObject): string | undefined {
  return (
    findManifestSource(object) ??
    (listExternalManagers([object]).join(' and ') || undefined)
  );
}
