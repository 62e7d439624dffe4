import { Roles } from '../core/api/permissions/roles/Roles';
import type { Person } from '../core/api/permissions/roles/resolvePerson';
import type { AllowedWorkloads } from '../core/api/permissions/WorkloadPermissions';

/** Roles with which only the permission policy limits a user. */
export function anAdministrator(
  person: Person = {
    userEntityRef: 'user:default/ada',
    ownershipEntityRefs: [],
  },
): Roles {
  return new Roles(person, {
    clusters: new Map(),
    config: {
      administrators: ['*'],
      approvals: { pipeline: 'approvals', services: [] },
    },
  });
}

/** A decision for code that only asks about single workloads. */
export function allowing<T extends AllowedWorkloads['includes']>(
  includes: T,
): AllowedWorkloads & { includes: T } {
  const unused = () => {
    throw new Error('The test expects only calls of includes');
  };
  return {
    includes,
    findRefusal: unused,
    assertAllowed: unused,
    getFilter: unused,
    getPolicyFilter: unused,
  };
}
