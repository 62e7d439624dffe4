import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { mockCredentials } from '@backstage/backend-test-utils';
import {
  AuthorizeResult,
  type Permission,
  type PolicyDecision,
} from '@backstage/plugin-permission-common';

export const REQUIRED_CLAIM = 'interactive';
export const LISTED_SERVICE = 'external:ci';
export const UNLISTED_SERVICE = 'external:other';

function withToken(user: string, claims: object): BackstageCredentials {
  const payload = Buffer.from(JSON.stringify(claims)).toString('base64url');
  const credentials = { ...mockCredentials.user(user), token: `.${payload}.` };
  return credentials;
}

/** The kinds of credentials that the backend tells apart. Those with a user get the one that the operation names. */
export const CREDENTIALS = {
  'no credentials': () => mockCredentials.none(),
  'a user': user => withToken(user, { [REQUIRED_CLAIM]: true }),
  'an OAuth client of a user': user => withToken(user, {}),
  'a service acting for a user': user =>
    mockCredentials.user(user, { actor: { subject: 'plugin:scaffolder' } }),
  'a service': () => mockCredentials.service(UNLISTED_SERVICE),
  'a service in approvals.services': () =>
    mockCredentials.service(LISTED_SERVICE),
} satisfies Record<string, (user: string) => BackstageCredentials>;

export type CallerKind = keyof typeof CREDENTIALS;

/** A permission policy. For a service, it stands for the `accessRestrictions` of its token. */
export type Policy = (permission: Permission) => PolicyDecision;

export const allowIf =
  (isAllowed: (name: string) => boolean): Policy =>
  ({ name }) => ({
    result: isAllowed(name) ? AuthorizeResult.ALLOW : AuthorizeResult.DENY,
  });

/** Allows everything, but only in this namespace. */
export const allowIn =
  (namespace: string): Policy =>
  permission => {
    if (permission.type !== 'resource') return { result: AuthorizeResult.DENY };
    const { resourceType } = permission;
    const params = { namespaces: [namespace] };
    return {
      result: AuthorizeResult.CONDITIONAL,
      pluginId: 'agent-workloads',
      resourceType,
      conditions: { rule: 'IN_NAMESPACE', resourceType, params },
    };
  };
