/** Decides which of a cluster's objects go with the installation. */
import { findManager } from '../cluster/compareObjects';
import { ACCOUNT, PROVISIONER, SYSTEM_NAMESPACE } from '../cluster/identity';
import type { KubeObject, Subject } from '../cluster/Kubectl';
import { hasSubject } from '../cluster/planInstallation';
import { formatObject } from '../cluster/planUpgrade';
import { formatNames } from '../text';

export interface ClusterObjects {
  /** Those of our manifests that the cluster has. */
  installed: KubeObject[];
  /** All RoleBindings and ClusterRoleBindings. */
  bindings: KubeObject[];
  /** What could be lost with the namespace agent-workloads-system. Undefined if that is unknown. */
  systemContent?: KubeObject[];
}

export interface SortedObjects {
  /** The bindings that give the backend and the provisioner their access. */
  revoked: KubeObject[];
  /** Bindings that also name somebody else, with those subjects. */
  shared: Array<{ binding: KubeObject; others: Subject[] }>;
  deleted: KubeObject[];
  /** The bindings that say who the backend and the provisioner are. The next run needs them after a failure. */
  identities: KubeObject[];
  /** What another tool would restore. */
  managed: KubeObject[];
  /** What stays, and why. */
  notes: string[];
}

const ACCOUNTS = [ACCOUNT, PROVISIONER];

const isBinding = ({ kind }: KubeObject) => kind.endsWith('RoleBinding');
const isIdentity = ({ kind, metadata }: KubeObject) =>
  kind === 'ClusterRoleBinding' && ACCOUNTS.includes(metadata.name);

const refersTo = ({ roleRef, metadata }: KubeObject, role: KubeObject) =>
  roleRef?.name === role.metadata.name &&
  (roleRef.kind ?? 'ClusterRole') === role.kind &&
  (role.kind === 'ClusterRole' ||
    metadata.namespace === role.metadata.namespace);

export function sortObjects({
  installed,
  bindings,
  systemContent,
}: ClusterObjects): SortedObjects {
  const accounts = [
    ...ACCOUNTS.map(name => ({
      kind: 'ServiceAccount',
      name,
      namespace: SYSTEM_NAMESPACE,
    })),
    ...bindings.filter(isIdentity).flatMap(({ subjects }) => subjects ?? []),
  ];
  // The account of Backstage's pod also has roles that aren't ours.
  const ours = bindings.filter(
    ({ roleRef, subjects }) =>
      roleRef?.name.startsWith('agent-workloads-') &&
      subjects?.some(subject => hasSubject(accounts, subject)),
  );
  const objects = [...installed.filter(one => !isBinding(one)), ...ours];
  const managed = objects.filter(findManager);
  const free = objects.filter(object => !managed.includes(object));
  const split = free.filter(isBinding).map(binding => ({
    binding,
    others: (binding.subjects ?? []).filter(one => !hasSubject(accounts, one)),
  }));
  const gone = split.flatMap(({ binding, others }) =>
    others.length === 0 ? binding : [],
  );
  const staying = bindings.filter(binding => !gone.includes(binding));
  const others = free.filter(object => !isBinding(object));
  const going = new Set(
    [
      ...gone,
      ...others.filter(one => !staying.some(binding => refersTo(binding, one))),
    ].map(formatObject),
  );
  // Kubernetes deletes an account's tokens with it.
  const content = systemContent?.filter(
    object =>
      !going.has(formatObject(object)) &&
      !ACCOUNTS.includes(
        object.metadata.annotations?.['kubernetes.io/service-account.name'] ??
          '',
      ),
  );

  const findUse = (object: KubeObject): string | undefined => {
    const users =
      object.kind === 'Namespace'
        ? content
        : staying.filter(binding => refersTo(binding, object));
    if (!users)
      return `${formatObject(object)}, because kubectl can't list all of its content. Delete it if it has nothing of yours`;
    return users.length > 0
      ? `${formatObject(object)}, for ${formatNames(users.map(formatObject))}`
      : undefined;
  };
  return {
    revoked: gone.filter(binding => !isIdentity(binding)),
    shared: split.filter(one => one.others.length > 0),
    deleted: others.filter(object => !findUse(object)),
    identities: gone.filter(isIdentity),
    managed,
    notes: others.flatMap(object => findUse(object) ?? []),
  };
}
