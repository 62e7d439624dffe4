import type { Connection } from '../../domain/pipeline/connected/Connection';
import type { ApiServerFetch } from '../ApiServerFetch';
import {
  findMissingPermissions,
  formatPermission,
  listNeededPermissions,
  reviewPermission,
} from './permissions';

const MAX_NAMESPACES = 10;
const WORKFLOWS = { group: 'argoproj.io', resource: 'workflows' };
const WORKLOADS = { group: 'agent-workloads.io', resource: 'agentworkloads' };
/** Every release of a role has had its permission, and no role below it. */
const ROLE_SIGNS = [
  ['environment', { ...WORKFLOWS, verb: 'delete' }],
  ['connected', { ...WORKFLOWS, verb: 'patch' }],
  ['readOnly', { ...WORKLOADS, verb: 'create' }],
] as const;

/**
 * The permissions that the ClusterRole of similar namespaces lacks. Undefined if none of them binds a role. One complete
 * namespace proves the role current, so a team's wrong RoleBinding doesn't hold up the cluster.
 */
export async function listRoleGaps(
  apiFetch: ApiServerFetch,
  namespaces: readonly string[],
  connections: ReadonlyMap<string, Connection>,
): Promise<string[] | undefined> {
  let gaps: string[] | undefined;
  for (const namespace of namespaces.slice(0, MAX_NAMESPACES)) {
    const role = await findBoundRole(apiFetch, namespace);
    if (!role) continue;
    const needed = listNeededPermissions(role, connections.get(namespace));
    const missing = await findMissingPermissions(apiFetch, needed, namespace);
    gaps = missing.map(formatPermission);
    if (gaps.length === 0) break;
  }
  return gaps;
}

/** It can differ from the config, as with `install/cluster-wide`, or right after a change of `readOnly`. */
async function findBoundRole(apiFetch: ApiServerFetch, namespace: string) {
  for (const [role, sign] of ROLE_SIGNS)
    if ((await reviewPermission(apiFetch, namespace, sign)) !== false)
      return role;
  return undefined;
}
