import {
  isBackendFieldManager,
  isManualEditManager,
  type KubeObject,
  type ManagedFields,
} from '../../core';
import { SECRETS_MANAGER } from './fillSecret';

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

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

/** The kubectl commands with which the object was edited. */
export function listManualEditManagers({ metadata }: KubeObject): string[] {
  return listManagerNames(metadata.managedFields).filter(isManualEditManager);
}

/**
 * Tools that re-apply the objects, e.g. `argocd-controller` or `kubectl`. They would revert the provisioner's changes.
 */
export function listExternalManagers(objects: readonly KubeObject[]): string[] {
  const tools = objects.flatMap(({ metadata }) => {
    // Without server-side apply, tools leave this annotation.
    const isTool = LAST_APPLIED in (metadata.annotations ?? {});
    const entries = (metadata.managedFields ?? []).filter(
      ({ operation, subresource }) =>
        operation === 'Apply' || (isTool && !subresource),
    );
    return listManagerNames(entries).filter(
      name => !isManualEditManager(name) && !isOwnManager(name),
    );
  });
  return [...new Set(tools)];
}
