import { SYSTEM_NAMESPACE } from '../cluster/identity';
import type { KubeObject, Kubectl } from '../cluster/Kubectl';

export const LEASE_PREFIX = 'agent-workloads-';
/** What Kubernetes derives from other objects. */
const DERIVED = /^(events|endpoints)(\.|$)/;
const IN_EVERY_NAMESPACE = [
  'ServiceAccount/default',
  'ConfigMap/kube-root-ca.crt',
];

const isAutomatic = ({ kind, metadata: { name } }: KubeObject) =>
  IN_EVERY_NAMESPACE.includes(`${kind}/${name}`) ||
  (kind === 'Lease' && name.startsWith(LEASE_PREFIX));

/** The objects of every kind that somebody has put into agent-workloads-system. Undefined if some can't be read. */
export function listSystemContent(kubectl: Kubectl): KubeObject[] | undefined {
  try {
    const kinds = kubectl
      .run(`list the kinds of ${kubectl.server}`, [
        'api-resources',
        '--namespaced',
        '--verbs=list,delete',
        '--output=name',
      ])
      .split('\n')
      .filter(kind => kind !== '' && !DERIVED.test(kind));
    return kubectl
      .list(kinds.join(','), SYSTEM_NAMESPACE)
      .filter(object => !isAutomatic(object));
  } catch {
    // One extension of the API that is down must not block the removal.
    return undefined;
  }
}
