import type { KubeObject, ManagedFields } from '../../core/kube/ClusterObjects';
import { SECRETS_MANAGER } from './fillSecret';
import { isPortalManager } from './objectNames';

/** The managers of kubectl's commands that change one thing. */
const EDIT = /^kubectl-(edit|patch|set|label|annotate|scale|replace|create)$/;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export const isEdit = (manager: string): boolean => EDIT.test(manager);

const isOfPortal = (manager: string) =>
  manager === SECRETS_MANAGER || isPortalManager(manager);

const namesOf = (entries: readonly ManagedFields[] = []) =>
  entries.flatMap(({ manager }) => manager ?? []);

/** Whether somebody else than the portal wrote a part of an object. */
export function hasOtherWriters({ metadata }: KubeObject): boolean {
  return namesOf(metadata.managedFields).some(name => !isOfPortal(name));
}

/** With which commands people edited an object. */
export function editorsOf({ metadata }: KubeObject): string[] {
  return namesOf(metadata.managedFields).filter(isEdit);
}

/** Tools that apply the objects again, e.g. `argocd-controller` or `kubectl`. What the portal changes would not last. */
export function toolsOf(objects: readonly KubeObject[]): string[] {
  const tools = objects.flatMap(({ metadata }) => {
    // Without server-side apply, tools leave this annotation.
    const isTool = LAST_APPLIED in (metadata.annotations ?? {});
    const entries = (metadata.managedFields ?? []).filter(
      ({ operation, subresource }) =>
        operation === 'Apply' || (isTool && !subresource),
    );
    return namesOf(entries).filter(name => !isEdit(name) && !isOfPortal(name));
  });
  return [...new Set(tools)];
}
