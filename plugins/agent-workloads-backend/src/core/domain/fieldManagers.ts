import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { sha256Hex } from './digest';

/** The field manager that all platform engineers share. */
export const PLATFORM_MANAGER = 'agent-workloads-scaffolder';

/** The API server's limit. */
export const MAX_FIELD_MANAGER_LENGTH = 128;

/** The managers of kubectl's commands that change one thing. */
const KUBECTL_EDIT_MANAGER =
  /^kubectl-(edit|patch|set|label|annotate|scale|replace|create)$/;

/** The managers of tools that don't always mark their objects. */
const GITOPS_MANAGER =
  /^(argocd-(application-)?controller|kustomize-controller|helm(-controller)?)$/;

/** `kubectl apply` and other tools leave this annotation if they don't use server-side apply. */
export const LAST_APPLIED_ANNOTATION =
  'kubectl.kubernetes.io/last-applied-configuration';

/** The field manager of one person. The API server protects its fields from other people. */
export function getUserFieldManager(userEntityRef: string): string {
  const ref = userEntityRef.toLocaleLowerCase('en-US');
  return ref.length <= MAX_FIELD_MANAGER_LENGTH ? ref : sha256Hex(ref);
}

/** Whether the provisioner uses this field manager when it applies for a person. */
export const isBackendFieldManager = (manager: string): boolean =>
  manager === PLATFORM_MANAGER || /^(user:|[0-9a-f]{64}$)/.test(manager);

export const isManualEditManager = (manager: string): boolean =>
  KUBECTL_EDIT_MANAGER.test(manager);

/** Whether a field manager is a GitOps tool, which would revert a change of its fields. */
export const isGitOpsManager = (
  manager: string,
  object: { metadata: Pick<ObjectMeta, 'annotations' | 'labels'> },
): boolean =>
  GITOPS_MANAGER.test(manager) ||
  (!isManualEditManager(manager) && findManifestSource(object) !== undefined);

/**
 * Names the GitOps tool that has marked an object. Ignores `app.kubernetes.io/instance`, the default mark of Argo CD 2,
 * because many others set that label too.
 */
export function findManifestSource({
  metadata: { annotations = {}, labels = {} },
}: {
  metadata: Pick<ObjectMeta, 'annotations' | 'labels'>;
}): string | undefined {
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
