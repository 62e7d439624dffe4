import type {
  AuthService,
  BackstageCredentials,
  LoggerService,
  UserInfoService,
} from '@backstage/backend-plugin-api';
import { PLUGIN_ID } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ApprovalsConfig } from '../../../config/approvalsConfig';
import type { GroupMembership } from './GroupMembership';
import { hasClaim } from './hasClaim';

/** The user behind a request, according to the credentials and the catalog. */
export interface Person {
  userEntityRef: string;
  /** The user and their groups, from the catalog. */
  ownershipEntityRefs: readonly string[];
  /** Set if the config requires this claim and the request's token lacks it. */
  missingClaim?: string;
  /** Set if the catalog didn't answer, so that the user may be in more groups than these. */
  hasOnlyTokenGroups?: true;
  /** The service that acts on behalf of the user. Undefined if the user calls directly. */
  actor?: string;
}

export interface PersonServices {
  auth: AuthService;
  userInfo: UserInfoService;
  members: Pick<GroupMembership, 'getOwnershipRefs'>;
  logger: LoggerService;
  approvalsConfig: Pick<ApprovalsConfig, 'requiredClaim'>;
}

/** Undefined for services. `fresh` reads the groups from the catalog, and not from its cache. */
export async function resolvePerson(
  services: PersonServices,
  credentials: BackstageCredentials,
  fresh: boolean,
): Promise<Person | undefined> {
  const { auth, userInfo, approvalsConfig } = services;
  if (!auth.isPrincipal(credentials, 'user')) {
    return undefined;
  }
  const { ownershipEntityRefs } = await userInfo.getUserInfo(credentials);
  const { userEntityRef, actor } = credentials.principal;
  const groups = await resolveGroups(services, userEntityRef, {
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
async function resolveGroups(
  { members, logger }: PersonServices,
  user: string,
  options: { signedIn: string[]; fresh: boolean },
): Promise<Pick<Person, 'ownershipEntityRefs' | 'hasOnlyTokenGroups'>> {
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
