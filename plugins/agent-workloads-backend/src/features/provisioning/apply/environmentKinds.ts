import { namespacedKind, KINDS } from '../../../core/kube/kinds';
import type { Manifest } from './manifests';

/**
 * The kinds of objects in an environment's namespace, in apply order: first RBAC and limits, then objects that others
 * refer to, then those that run pods, and last those that use all of it.
 */
export const CONTENT_KINDS = [
  namespacedKind('rbac.authorization.k8s.io/v1', 'RoleBinding'),
  KINDS.quotas,
  namespacedKind('v1', 'LimitRange'),
  namespacedKind('networking.k8s.io/v1', 'NetworkPolicy'),
  namespacedKind('v1', 'ServiceAccount'),
  KINDS.secrets,
  KINDS.configMaps,
  KINDS.claims,
  namespacedKind('v1', 'Service'),
  namespacedKind('policy/v1', 'PodDisruptionBudget'),
  namespacedKind('apps/v1', 'Deployment'),
  namespacedKind('apps/v1', 'StatefulSet'),
  KINDS.jobs,
  KINDS.templates,
];

/** All kinds of an environment, in the order of applying. */
export const ENVIRONMENT_KINDS = [KINDS.namespaces, ...CONTENT_KINDS];

/** Sorts by the order of applying. Other kinds follow at the end. Manifests of one kind keep their order. */
export function sortByApplyOrder(manifests: readonly Manifest[]): Manifest[] {
  const rank = ({ kind }: Manifest) => {
    const index = ENVIRONMENT_KINDS.findIndex(known => known.kind === kind);
    return index < 0 ? ENVIRONMENT_KINDS.length : index;
  };
  return [...manifests].sort((a, b) => rank(a) - rank(b));
}
