import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { NotAllowedError, ServiceUnavailableError } from '@backstage/errors';
import {
  agentWorkloadGateDecidePermission,
  agentWorkloadReadPermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findTokenDenial, type Viewer } from './viewer';
import type { AuthorizeOptions } from '../permissions/authorizeBatch';
import type {
  AllowedWorkloads,
  WorkloadPermission,
  WorkloadPermissions,
} from '../permissions/WorkloadPermissions';
import { includesRef } from '../permissions/refs';
import type { WorkloadResource } from '../permissions/resource';
import type { Person } from '../permissions/roles/resolvePerson';
import type { Roles } from '../permissions/roles/Roles';
import type { RoleResolver } from '../permissions/roles/RoleResolver';

/** What services need to know about a request. */
export interface CallOptions {
  credentials: BackstageCredentials;
}

/** Some services, and who is calling. */
export type CallContext<Services> = Services & CallOptions;

export type { Person };

/** The permissions that are needed to view gates. */
export const VIEW_PERMISSIONS = {
  readable: agentWorkloadReadPermission,
  decidable: agentWorkloadGateDecidePermission,
};

/** A caller and, for each named permission, the workloads that it covers. */
export type CallerWith<Name extends string> = {
  /** Absent for services. */
  person?: Person;
  roles: Roles;
} & Record<Name, AllowedWorkloads>;

export type Caller = CallerWith<keyof typeof VIEW_PERMISSIONS>;

interface Options {
  roles: Pick<RoleResolver, 'resolve'>;
  permissions: Pick<WorkloadPermissions, 'authorize'>;
}

/** Finds the user behind a request, together with their permissions on workloads. */
export class CallerResolver {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async resolve<Name extends string>(
    credentials: BackstageCredentials,
    permissions: Record<Name, WorkloadPermission>,
    options: AuthorizeOptions = {},
  ): Promise<CallerWith<Name>> {
    const [roles, allowed] = await Promise.all([
      this.#options.roles.resolve(credentials, options.fresh),
      this.#options.permissions.authorize(credentials, permissions, options),
    ]);
    return { person: roles.person, roles, ...allowed };
  }

  /** Throws a NotAllowedError with this message if no person is behind the request. */
  async assertPerson(
    credentials: BackstageCredentials,
    message: string,
  ): Promise<Person> {
    return assertPerson(
      { person: await this.resolvePerson(credentials) },
      message,
    );
  }

  /** Undefined for services. */
  async resolvePerson(
    credentials: BackstageCredentials,
    fresh = false,
  ): Promise<Person | undefined> {
    return (await this.#options.roles.resolve(credentials, fresh)).person;
  }
}

/** Throws a NotAllowedError with this message if no person is behind the request. */
export function assertPerson(
  { person }: { person?: Person },
  message: string,
): Person {
  if (!person) throw new NotAllowedError(message);
  return person;
}

/** Throws a ServiceUnavailableError if only the catalog could tell whether the person is among `refs`, and it didn't answer. */
export function assertMembershipKnown(
  person: Person,
  refs: readonly string[],
): void {
  const { userEntityRef, ownershipEntityRefs, hasOnlyTokenGroups } = person;
  if (!hasOnlyTokenGroups) return;
  const own = [userEntityRef, ...ownershipEntityRefs];
  const groups = refs.filter(ref => /^group:/i.test(ref));
  if (groups.length === 0 || refs.some(ref => includesRef(own, ref))) return;
  throw new ServiceUnavailableError(
    `The catalog is unavailable, so it is unknown whether you are a member of ${groups.join(
      ' or ',
    )}. Try again in a moment`,
  );
}

/**
 * Throws a NotAllowedError if `approvals.requiredClaim` is set and the request's token lacks that claim. `what`
 * completes "You can't … with this token", e.g. `save team rules`.
 */
export function assertInteractive(person: Person, what: string): void {
  const reason = findTokenDenial(person, what);
  if (reason) throw new NotAllowedError(reason);
}

/** The caller as a viewer of this workload's gates. Undefined for services. */
export function toGateViewer(
  caller: Caller,
  workload: WorkloadResource,
  authors: Viewer['authors'],
): Viewer | undefined {
  return (
    caller.person && {
      ...caller.person,
      authors,
      permitted: caller.decidable.includes(workload),
    }
  );
}
