import {
  isBackendFieldManager,
  isManualEditManager,
  type KubeObject,
  type ManagedFields,
} from '../../../core';
import { REMOVAL_MANAGER } from './cancelRemovals';
import { SECRETS_MANAGER } from './fillSecret';

type ManagedObject = Pick<KubeObject, 'metadata'>;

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
export function listExternalManagers(
  objects: readonly ManagedObject[],
): string[] {
  const tools = objects.flatMap(({ metadata }) => {
    // Without server-side apply, tools leave this annotation, or a mark of their own.
    const isTool =
      LAST_APPLIED in (metadata.annotations ?? {}) ||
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

/** Ignores `app.kubernetes.io/instance`, the default mark of Argo CD 2, because many others set that label too. */
function findManifestSource({
  metadata: { annotations = {}, labels = {} },
}: ManagedObject): string | undefined {
  const readFluxRef = (group: string) =>
    ['namespace', 'name']
      .flatMap(key => labels[`${group}.toolkit.fluxcd.io/${key}`] ?? [])
      .join('/');
  const source = [
    [
      'the Argo CD application',
      annotations['argocd.argoproj.io/tracking-id']?.split(':')[0] ??
        labels['argocd.argoproj.io/instance'],
    ],
    ['the Flux Kustomization', readFluxRef('kustomize')],
    ['the Flux HelmRelease', readFluxRef('helm')],
    ['the Helm release', annotations['meta.helm.sh/release-name']],
  ].find(([, name]) => name);
  return source && `${source[0]} “${source[1]}”`;
}
