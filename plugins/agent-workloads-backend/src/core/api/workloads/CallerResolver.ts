import type {
  AuthService,
  BackstageCredentials,
  LoggerService,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import { NotAllowedError, ServiceUnavailableError } from '@backstage/errors';
import {
  agentWorkloadGateDecidePermission,
  agentWorkloadReadPermission,
  PLUGIN_ID,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GroupMembership } from '../gates/GroupMembership';
import { findTokenDenial, type Viewer } from '../gates/viewer';
import type { ApprovalsConfig } from '../../config/approvalsConfig';
import type {
  AllowedWorkloads,
  WorkloadPermission,
  WorkloadPermissions,
} from '../permissions/WorkloadPermissions';
import { includesRef } from '../permissions/refs';
import type { WorkloadResource } from '../permissions/resource';
import { hasClaim } from './hasClaim';

/** What services need to know about a request. */
export interface CallOptions {
  credentials: BackstageCredentials;
}

/** The user behind a request, according to the credentials and the catalog. */
export interface Person extends Omit<Viewer, 'permitted'> {
  /** The service that acts on behalf of the user. Undefined if the user calls directly. */
  actor?: string;
}

/** The permissions that are needed to view gates. */
export const VIEW_PERMISSIONS = {
  readable: agentWorkloadReadPermission,
  decidable: agentWorkloadGateDecidePermission,
};

/** A caller and, for each named permission, the workloads that it covers. */
export type CallerWith<Name extends string> = {
  /** Absent for services. */
  person?: Person;
} & Record<Name, AllowedWorkloads>;

export type Caller = CallerWith<keyof typeof VIEW_PERMISSIONS>;

interface Options {
  auth: AuthService;
  userInfo: UserInfoService;
  members: Pick<GroupMembership, 'getOwnershipRefs'>;
  logger: LoggerService;
  permissions: Pick<WorkloadPermissions, 'authorize'>;
  approvalsConfig: Pick<ApprovalsConfig, 'requiredClaim'>;
}

/** The only place that identifies the caller of a request. Call it once per request. */
export class CallerResolver {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * Pass `person` if already resolved. Decisions pass `fresh`, because the user's groups may have
   * just changed.
   */
  async resolve<Name extends string>(
    credentials: BackstageCredentials,
    permissions: Record<Name, WorkloadPermission>,
    { person, fresh }: { person?: Person; fresh?: boolean } = {},
  ): Promise<CallerWith<Name>> {
    const [caller, allowed] = await Promise.all([
      person ?? this.resolvePerson(credentials, fresh),
      this.#options.permissions.authorize(credentials, permissions),
    ]);
    return { person: caller, ...allowed };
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

  /** A service that acts for a user counts as that user, so that listing it doesn't admit everybody who can use it. */
  async resolveLauncher(
    credentials: BackstageCredentials,
    fresh = false,
  ): Promise<Person | { service: string }> {
    return (
      (await this.resolvePerson(credentials, fresh)) ??
      this.toServiceLauncher(credentials)
    );
  }

  /** For a request without a user. An anonymous one gets a subject that no list can contain. */
  toServiceLauncher(credentials: BackstageCredentials): { service: string } {
    const { auth } = this.#options;
    return {
      service: auth.isPrincipal(credentials, 'service')
        ? credentials.principal.subject
        : '',
    };
  }

  /** Undefined for services. */
  async resolvePerson(
    credentials: BackstageCredentials,
    fresh = false,
  ): Promise<Person | undefined> {
    const { auth, userInfo, approvalsConfig } = this.#options;
    if (!auth.isPrincipal(credentials, 'user')) {
      return undefined;
    }
    const { ownershipEntityRefs } = await userInfo.getUserInfo(credentials);
    const { userEntityRef, actor } = credentials.principal;
    const groups = await this.#resolveGroups(userEntityRef, {
      signedIn: ownershipEntityRefs,
      fresh,
    });
    // This plugin calls itself for a user only to run an approved action, and checked the claim at the approval.
    const requiredClaim =
      actor?.subject === `plugin:${PLUGIN_ID}`
        ? undefined
        : approvalsConfig.requiredClaim;
    return {
      userEntityRef,
      ...groups,
      actor: actor?.subject,
      ...(requiredClaim &&
        !hasClaim(credentials, requiredClaim) && {
          missingClaim: requiredClaim,
        }),
    };
  }

  /** Falls back to the ownership refs from sign-in if the catalog is unavailable. */
  async #resolveGroups(
    user: string,
    options: { signedIn: string[]; fresh: boolean },
  ): Promise<Pick<Person, 'ownershipEntityRefs' | 'hasOnlyTokenGroups'>> {
    const { members, logger } = this.#options;
    try {
      const refs = await members.getOwnershipRefs(user, options);
      return { ownershipEntityRefs: refs ?? options.signedIn };
    } catch (error) {
      logger.warn(`Failed to read group membership from the catalog: ${error}`);
      return {
        ownershipEntityRefs: options.signedIn,
        hasOnlyTokenGroups: true,
      };
    }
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
