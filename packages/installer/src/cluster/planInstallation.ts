/** Installs or upgrades the manifests, and gives all of the backend's roles to one identity. */
import { readManifests } from './manifests';
import { findManager } from './compareObjects';
import {
  ACCOUNT,
  SHIPPED_ACCOUNT,
  SYSTEM_NAMESPACE,
  TOKEN_SECRET,
  isBackendBinding,
  toUser,
  withIdentities,
} from './identity';
import {
  APPLY_FLAGS,
  CONNECTED_ONLY,
  formatObject,
  planUpgrade,
} from './planUpgrade';
import type { Kubectl, KubeObject, Subject } from './Kubectl';

export interface Installation {
  isNew: boolean;
  added: KubeObject[];
  changed: KubeObject[];
  /** Bindings outside the manifests, such as those of connected namespaces. */
  rebound: KubeObject[];
  /** Who the backend is afterwards. */
  subjects: Subject[];
  notes: string[];
  kept?: string[];
  refusal?: string;
}

export const CRD = 'agentworkloads.agent-workloads.io';
/** An environment's template writes these with `portalUser`, and would take another spelling for a manual edit. */
const ENVIRONMENT_ROLES = [`${ACCOUNT}-environment`, `${ACCOUNT}-object-store`];

export const hasSubject = (
  subjects: Subject[] | undefined,
  wanted: Subject,
): boolean => (subjects ?? []).some(one => toUser(one) === toUser(wanted));

function rebind(
  binding: KubeObject,
  former: Subject[],
  backend: Subject,
): KubeObject {
  const { kind, metadata, roleRef, subjects = [] } = binding;
  const asUser =
    backend.namespace &&
    !hasSubject([backend], SHIPPED_ACCOUNT) &&
    ENVIRONMENT_ROLES.includes(roleRef?.name ?? '');
  return {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind,
    metadata: { name: metadata.name, namespace: metadata.namespace },
    roleRef,
    subjects: [
      ...subjects.filter(one => !hasSubject([...former, backend], one)),
      asUser ? { kind: 'User', name: toUser(backend) } : backend,
    ],
  };
}

function planRebinding(
  bindings: KubeObject[],
  former: Subject[],
  backend: Subject,
): Pick<Installation, 'rebound' | 'notes'> {
  const plan: Pick<Installation, 'rebound' | 'notes'> = {
    rebound: [],
    notes: [],
  };
  for (const binding of bindings) {
    const old = binding.subjects?.find(one => hasSubject(former, one));
    if (!old || binding.roleRef?.name === 'agent-workloads-lease-reader')
      continue;
    const stale = `${formatObject(binding)} names ${toUser(old)}`;
    const manager = findManager(binding);
    if (!isBackendBinding(binding)) {
      if (!hasSubject(binding.subjects, backend))
        plan.notes.push(
          `${stale}, with a role of your own. If the backend needs it, add ${toUser(
            backend,
          )}.`,
        );
    } else if (manager)
      plan.notes.push(
        `${stale}, and is managed by another tool (${manager}). Name ${toUser(
          backend,
        )} there, or the backend lacks that role.`,
      );
    else plan.rebound.push(rebind(binding, former, backend));
  }
  return plan;
}

const planNewInstallation = (account?: Subject): Installation => ({
  isNew: true,
  added: readManifests(CONNECTED_ONLY)
    .filter(({ kind }) => !account || kind !== 'Secret')
    .map(object => withIdentities(object, { [ACCOUNT]: account })),
  changed: [],
  rebound: [],
  subjects: [account ?? SHIPPED_ACCOUNT],
  notes: [],
});

/** Without an account, the backend keeps the identity that it has. */
export function planInstallation(
  kubectl: Kubectl,
  account?: Subject,
): Installation {
  if (!kubectl.get('crd', CRD)) return planNewInstallation(account);
  const upgrade = planUpgrade(kubectl, account);
  const installed = kubectl.get('clusterrolebinding', ACCOUNT)?.subjects;
  if (!installed)
    throw new Error(
      `The cluster has the CRDs of Agent Workloads, but no ClusterRoleBinding ${ACCOUNT} that names the backend, so its installation is incomplete. ${
        upgrade.refusal ?? 'See docs/how-to/upgrade.md.'
      }`,
    );
  const isMove = account !== undefined && !hasSubject(installed, account);
  if (isMove && upgrade.refusal)
    throw new Error(
      `${upgrade.refusal}\nSo it can't name another account. Name ${toUser(
        account,
      )} in your overlay, as in "Use another account" of docs/how-to/clusters.md. Then run this command again for the other bindings and the config.`,
    );
  const subjects = isMove ? [account] : installed;
  const plan: Installation = {
    ...upgrade,
    isNew: false,
    rebound: [],
    subjects,
    notes: [],
  };
  // A binding that was applied from one of our files names the shipped account, whoever the backend is.
  const former = [SHIPPED_ACCOUNT, ...installed].filter(
    one => !hasSubject(subjects, one),
  );
  const backend = account ?? subjects[0];
  if (former.length === 0 || !backend) return plan;

  const updated = new Set(upgrade.changed.map(formatObject));
  try {
    const bindings = ['clusterrolebindings', 'rolebindings']
      .flatMap(kind => kubectl.list(kind))
      .filter(one => !updated.has(formatObject(one)));
    Object.assign(plan, planRebinding(bindings, former, backend));
  } catch (error) {
    if (isMove || !(error instanceof Error)) throw error;
    plan.notes.push(`The other bindings weren't checked. ${error.message}`);
  }
  if (!isMove) return plan;
  plan.notes.push(
    `${installed
      .map(toUser)
      .join(
        ' and ',
      )} loses the backend's roles at once. A backend that uses it stops following runs, so deploy the new config next.`,
  );
  if (
    hasSubject(installed, SHIPPED_ACCOUNT) &&
    kubectl.get('secret', TOKEN_SECRET, SYSTEM_NAMESPACE)
  )
    plan.added.push(...readManifests('install/lease-reader.yaml'));
  return plan;
}

export const hasChanges = ({
  added,
  changed,
  rebound,
}: Installation): boolean => added.length + changed.length + rebound.length > 0;

export function describeObject(object: KubeObject): string {
  const to = object.subjects?.map(one =>
    formatObject({ kind: one.kind, metadata: one }),
  );
  return `${formatObject(object)}${to ? `, for ${to.join(', ')}` : ''}`;
}

export function describeInstallation(plan: Installation): string[] {
  const { isNew, added, changed, rebound, kept = [], refusal, notes } = plan;
  const title = isNew ? 'Install:' : 'Update the installed manifests:';
  return [
    ...(refusal ? [refusal] : []),
    ...(hasChanges(plan) ? [title] : []),
    ...added.map(one => `  add ${describeObject(one)}`),
    ...[...changed, ...rebound].map(one => `  update ${describeObject(one)}`),
    ...kept.map(mark => `Your edit of ${mark} stays.`),
    ...notes,
  ];
}

/**
 * The order lets the next run finish after a failure. The CRD marks a complete installation, and the ClusterRoleBinding
 * says who the backend is, so they come last. New objects come first, or they would count as left out.
 */
export function applyInstallation(
  kubectl: Kubectl,
  { isNew, added, changed, rebound }: Installation,
): void {
  const last = isNew
    ? `CustomResourceDefinition ${CRD}`
    : `ClusterRoleBinding ${ACCOUNT}`;
  const isEarly = (object: KubeObject): boolean =>
    formatObject(object) !== last;
  const flags = isNew ? ['--server-side'] : APPLY_FLAGS;
  kubectl.apply(added.filter(isEarly), flags);
  kubectl.apply(changed.filter(isEarly), flags);
  // As its own field manager, it leaves their labels and annotations alone.
  kubectl.apply(rebound, [...flags, '--field-manager=kubectl-rebind']);
  kubectl.apply(
    [...added, ...changed].filter(one => !isEarly(one)),
    flags,
  );
}
