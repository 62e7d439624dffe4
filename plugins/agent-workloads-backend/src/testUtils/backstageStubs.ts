import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { createPermissionIntegrationRouter } from '@backstage/plugin-permission-node';
import type {
  LoggerService,
  BackstageCredentials,
  BackstageUserPrincipal,
  AuthService,
} from '@backstage/backend-plugin-api';
import type { BackstageServices } from '../core/wiring/backstageServices';

/** Discards everything. */
export const SILENT_LOGGER: LoggerService = {
  debug() {},
  info() {},
  warn() {},
  error() {},
  child: () => SILENT_LOGGER,
};

const ALLOW = { result: AuthorizeResult.ALLOW } as const;

/** The credentials of a user. */
export const aUser = (
  userEntityRef: string,
): BackstageCredentials<BackstageUserPrincipal> => ({
  $$type: '@backstage/BackstageCredentials',
  principal: { type: 'user', userEntityRef },
});

/** Calling a method that is left out fails the test. */
const partial = <Name extends keyof BackstageServices>(
  service: Partial<BackstageServices[Name]>,
) => service as BackstageServices[Name];

/** A Backstage without users, actions or entities, which allows everything. It needs no Jest, so benchmarks use it too. */
export function createBackstageStubs(): BackstageServices {
  const rules = createPermissionIntegrationRouter();
  return {
    actions: partial<'actions'>({ list: async () => ({ actions: [] }) }),
    actionsRegistry: { register() {} },
    auditor: {
      createEvent: async () => ({ async success() {}, async fail() {} }),
    },
    auth: partial<'auth'>({
      isPrincipal: ((
        credentials: BackstageCredentials<{ type: string }>,
        type: string,
      ) => credentials.principal.type === type) as AuthService['isPrincipal'],
      getOwnServiceCredentials: async () => ({
        $$type: '@backstage/BackstageCredentials',
        principal: { type: 'service', subject: 'plugin:agent-workloads' },
      }),
    }),
    catalog: partial<'catalog'>({
      getEntitiesByRefs: async ({ entityRefs }) => ({
        items: entityRefs.map(() => undefined),
      }),
    }),
    discovery: partial<'discovery'>({
      getBaseUrl: () => Promise.reject(new Error('there is no other plugin')),
    }),
    events: { async publish() {}, async subscribe() {} },
    httpAuth: partial<'httpAuth'>({}),
    logger: SILENT_LOGGER,
    notifications: { async send() {} },
    permissions: {
      authorize: async requests => requests.map(() => ALLOW),
      authorizeConditional: async requests => requests.map(() => ALLOW),
    },
    permissionsRegistry: partial<'permissionsRegistry'>({
      addResourceType: ({ resourceRef, ...type }) =>
        rules.addResourceType({
          ...type,
          resourceType: resourceRef.resourceType,
        }),
      getPermissionRuleset: ref => rules.getPermissionRuleset(ref),
    }),
    scaffolder: partial<'scaffolder'>({}),
    scheduler: partial<'scheduler'>({
      async scheduleTask() {},
      async triggerTask() {},
    }),
    signals: { async publish() {} },
    userInfo: {
      async getUserInfo({ principal }) {
        const { userEntityRef } = principal as BackstageUserPrincipal;
        return { userEntityRef, ownershipEntityRefs: [userEntityRef] };
      },
    },
  };
}
