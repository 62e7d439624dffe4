import { InputError } from '@backstage/errors';
import type { Allowed } from '../../core/api/permissions/authorizeBatch';
import {
  ANY_NAMESPACE,
  type NamespaceDecision,
} from '../../core/api/permissions/NamespacePermissions';
import { listOwners } from '../../core/api/permissions/roles/namespaceRule';
import type { NamespaceScope } from '../../core/api/permissions/roles/Roles';
import { listTeams } from '../../core/api/permissions/roles/Team';
import { includesLauncher } from '../../core/domain/pipeline/connected/launchers';
import type { StoredStop } from '../../core/domain/workload/storedStops';
import type { Clusters } from '../../core/kube/Clusters';

type Scope = StoredStop['scope'];

/** Throws unless the caller may stop this. Returns the owner for whom they do, unless they are an administrator. */
export function authorizeStop(
  stoppable: NamespaceDecision,
  scope: Scope,
): string | undefined {
  const { cluster, namespace, pipeline } = scope;
  if (
    Object.keys(scope).length > 0 &&
    !(cluster && namespace && pipeline !== '')
  )
    throw new InputError(
      'Leave the scope empty to stop everything. Otherwise set cluster and namespace, and optionally pipeline',
    );
  const { roles } = stoppable;
  const place = toNamespaceScope(scope);
  requirePolicyFor(stoppable, scope).assertAllowed(
    place,
    `stop ${describe(scope)}`,
  );
  return roles.isAdministrator
    ? undefined
    : listOwners(roles.readTeam(place), place.template).find(owner =>
        includesLauncher([owner], roles.caller),
      );
}

/**
 * Who may release a stop. A team releases its own, and the namespace's owner also those of its pipelines' owners. The
 * stop of an administrator is only for administrators.
 */
export function getReleaseCheck(
  stoppable: NamespaceDecision,
  { scope, owner, by }: StoredStop,
  what: string = 'release this stop',
): { findRefusal(): string | undefined; assertAllowed(): void } {
  const { roles } = stoppable;
  const place = toNamespaceScope(scope);
  const team = roles.readTeam(place);
  const owners = listOwners(team, place.template);
  const teams = owners.filter(
    each => owner && [owner, team.owner].includes(each),
  );
  // A stop from before 0.9.0 has no owner, but whoever has set it for their team can still release it.
  const isOwn =
    by === roles.person?.userEntityRef &&
    includesLauncher(owners, roles.caller);
  const allowed = requirePolicyFor(stoppable, scope, isOwn ? owners : teams);
  return {
    findRefusal: () => allowed.findRefusal(place, what),
    assertAllowed: () => allowed.assertAllowed(place, what),
  };
}

/** Whether the caller may stop at least one namespace or pipeline. */
export function mayStopAnything(
  stoppable: NamespaceDecision,
  clusters: Clusters,
): boolean {
  if (stoppable.isDenied) return false;
  return (
    stoppable.roles.isAdministrator ||
    listTeams(clusters).some(
      team =>
        !team.connection?.readOnly &&
        (stoppable.includes(team) ||
          team
            .listPipelineOwners()
            .some(({ pipeline: name }) =>
              stoppable.includes({ ...team, template: { name } }),
            )),
    )
  );
}

/** A stop of everything needs the permission without conditions. */
function requirePolicyFor(
  stoppable: NamespaceDecision,
  { namespace }: Scope,
  holders?: string[],
): Allowed<NamespaceScope> {
  if (!namespace) return stoppable.everywhere();
  return holders ? stoppable.withHolders({ lists: [holders] }) : stoppable;
}

function toNamespaceScope({
  cluster,
  namespace,
  pipeline,
}: Scope): NamespaceScope {
  return cluster && namespace
    ? { cluster, namespace, ...(pipeline && { template: { name: pipeline } }) }
    : ANY_NAMESPACE;
}

function describe({ namespace, pipeline }: Scope): string {
  if (!namespace) return 'everything';
  return pipeline
    ? `${pipeline} in ${namespace}`
    : `the namespace ${namespace}`;
}
