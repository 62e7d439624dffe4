import { ServiceUnavailableError } from '@backstage/errors';
import { PLATFORM_MANAGER } from '../../../core/domain/fieldManagers';
import type { ClusterObjects } from '../../../core/kube/ClusterObjects';
import { KINDS, namespacedKind } from '../../../core/kube/kinds';
import type { Clock } from '../../../core/runtime/Clock';
import { waitForPermissions } from '../apply/namespaceAccess';
import {
  type ArgoNamespaceObject,
  type ArgoNamespaceObjects,
  type ArgoNamespaceValues,
  buildRoleBinding,
  TEAM_BINDING,
  toBackendSubject,
} from './buildArgoNamespace';

/** The only label for which install/argo-namespaces.yaml lets the provisioner write. It can't add it later. */
export const CREATING_LABEL = 'agent-workloads.io/being-created';
/** The provisioner's role while it fills a namespace, and the name of its binding. */
export const CREATOR_ROLE = 'agent-workloads-provisioner-new-namespace';

const ROLE_BINDINGS = namespacedKind(
  'rbac.authorization.k8s.io/v1',
  'RoleBinding',
);
const WRITE = { fieldManager: PLATFORM_MANAGER };

/**
 * Creates a namespace, or finishes one that still has {@link CREATING_LABEL}. The last write exchanges that label for the
 * label of consent, so a namespace is never connected while the provisioner can write to it.
 */
export async function writeArgoNamespace(
  objects: ClusterObjects,
  clock: Clock,
  plan: {
    values: ArgoNamespaceValues;
    manifests: ArgoNamespaceObjects;
    exists: boolean;
  },
): Promise<void> {
  const { namespace, consent, group, platform } = plan.values;
  const { namespace: finished, base, team } = plan.manifests;
  const { labels = {}, annotations } = finished.metadata;
  const apply = (object: ArgoNamespaceObject) =>
    objects.apply(
      namespacedKind(object.apiVersion, object.kind),
      { ...object, metadata: { ...object.metadata, namespace } },
      { ...WRITE, force: true },
    );
  const unbind = (name: string, uid: string) =>
    objects.remove(ROLE_BINDINGS, { namespace, name }, uid);

  // Unlike an apply, this fails if somebody has taken the name since it was checked.
  if (!plan.exists) {
    const { [consent.key]: _, ...others } = labels;
    const metadata = {
      ...finished.metadata,
      labels: { ...others, [CREATING_LABEL]: 'true' },
    };
    await objects.create(KINDS.namespaces, { ...finished, metadata }, WRITE);
  }
  const access = await apply(
    buildRoleBinding(
      CREATOR_ROLE,
      toBackendSubject(platform.provisionerUser, 'agent-workloads-provisioner'),
    ),
  );
  try {
    if (await waitForPermissions(objects, [namespace], clock))
      throw new ServiceUnavailableError(
        `The provisioner's RoleBinding in ${namespace} had no effect. If it uses a cloud identity, set provisionerUser in agentWorkloads.provisioning.sharedServices`,
      );
    for (const object of [...base, ...team]) await apply(object);
    // An earlier attempt may have named a group.
    const stale =
      !group &&
      (await objects.read(ROLE_BINDINGS, { namespace, name: TEAM_BINDING }));
    if (stale) await unbind(TEAM_BINDING, stale.metadata.uid);
  } finally {
    await unbind(CREATOR_ROLE, access.metadata.uid);
  }
  await objects.merge(
    KINDS.namespaces,
    { name: namespace },
    {
      metadata: { labels: { ...labels, [CREATING_LABEL]: null }, annotations },
    },
    WRITE,
  );
}
