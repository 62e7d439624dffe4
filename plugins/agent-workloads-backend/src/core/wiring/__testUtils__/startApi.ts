import type { Server } from 'node:http';
import {
  coreServices,
  createBackendPlugin,
  createServiceFactory,
  type AuditorServiceCreateEventOptions,
  type PermissionsService,
} from '@backstage/backend-plugin-api';
import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { actionsRegistryServiceMock } from '@backstage/backend-test-utils/alpha';
import {
  parseEntityRef,
  RELATION_HAS_MEMBER,
  RELATION_MEMBER_OF,
  type Entity,
} from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  AuthorizeResult,
  type PolicyDecision,
} from '@backstage/plugin-permission-common';
import { signalsServiceRef } from '@backstage/plugin-signals-node';
import type { DomainSettings } from '../../domain/workload/settings';
import type { History } from '../../storage/history/History';
import {
  anEnvironment,
  aTemplate,
  FakeClock,
  InMemoryClusterStore,
  TEST_SEALER,
} from '../../../testUtils';
import { IDLE_EXECUTION } from '../../../testUtils/idleExecution';
import { createApi, type Api, type ApiOptions } from '../createApi';
import type { ClusterProvisioning } from '../../../features/provisioning/AuthorizedProvisioning';
import { GroupMembership } from '../../api/gates/GroupMembership';
import { ApproverValidator } from '../../api/workloads/ApproverValidator';
import { createValidationRouter } from '../../api/rest/validation';
import { InMemoryArtifactStore } from './InMemoryArtifactStore';
import { provisioningSchema } from '../../config/provisioningConfig';
import type { RegoEngine } from '../../policy/RegoEngine';
import { PolicyUpgrade } from '../../policy/upgrade/PolicyUpgrade';
import type { Signer } from '../../../features/attestation/Signer';
import { attestationFeature } from '../../../features/attestation/feature';
import { batchesFeature } from '../../../features/batches/feature';
import { insightsFeature } from '../../../features/insights/feature';
import { logsFeature } from '../../../features/logs/feature';
import { mcpFeature } from '../../../features/mcp/feature';
import { notificationsFeature } from '../../../features/notifications/feature';
import { policiesFeature } from '../../../features/policies/feature';
import { provisioningFeature } from '../../../features/provisioning/feature';
import { requestsFeature } from '../../../features/requests/feature';
import { schedulesFeature } from '../../../features/schedules/feature';
import { setupFeature } from '../../../features/setup/feature';
import { targetsFeature } from '../../../features/targets/feature';

const VALIDATION = createValidationRouter({ responses: true });

/** As in a new installation. */
const NO_UPGRADE = new PolicyUpgrade({
  legacyPolicies: { isNewInstallation: async () => true },
} as ConstructorParameters<typeof PolicyUpgrade>[0]);

/** The groups of each user. */
const GROUPS: Record<string, string[]> = {
  'user:default/ada': ['group:default/market-research'],
  'user:default/grace': ['group:default/risk'],
  'user:default/linus': ['group:default/risk'],
};

function catalogEntities(): Entity[] {
  const entity = (ref: string, relation: string, targetRefs: string[]) => {
    const { kind, name } = parseEntityRef(ref);
    const relations = targetRefs.map(targetRef => ({
      type: relation,
      targetRef,
    }));
    const apiVersion = 'backstage.io/v1alpha1';
    return { apiVersion, kind, metadata: { name }, relations };
  };
  const groups = new Set(Object.values(GROUPS).flat());
  return [
    ...Object.entries(GROUPS).map(([user, refs]) =>
      entity(user, RELATION_MEMBER_OF, refs),
    ),
    ...[...groups].map(group =>
      entity(
        group,
        RELATION_HAS_MEMBER,
        Object.keys(GROUPS).filter(user => GROUPS[user]?.includes(group)),
      ),
    ),
  ];
}

/** Like the framework: the policy decides for people, and services may do everything. */
const permissionsFactory = (
  decisions: Record<string, PolicyDecision>,
  calls: string[],
) =>
  createServiceFactory({
    service: coreServices.permissions,
    deps: { auth: coreServices.auth },
    factory({ auth }): PermissionsService {
      const ALLOW = { result: AuthorizeResult.ALLOW } as const;
      const decide = ({ permission }: { permission: { name: string } }) =>
        decisions[permission.name] ?? ALLOW;
      return {
        async authorizeConditional(requests, { credentials }) {
          calls.push('permissions');
          return requests.map(request =>
            auth.isPrincipal(credentials, 'service') ? ALLOW : decide(request),
          );
        },
        authorize: async requests =>
          requests.map(request => ({
            result:
              decide(request).result === AuthorizeResult.ALLOW
                ? AuthorizeResult.ALLOW
                : AuthorizeResult.DENY,
          })),
      };
    },
  });

const userInfoFactory = (calls: string[]) =>
  createServiceFactory({
    service: coreServices.userInfo,
    deps: {},
    factory: () => ({
      async getUserInfo(credentials) {
        calls.push('user info');
        const { userEntityRef } = credentials.principal as {
          userEntityRef: string;
        };
        return {
          userEntityRef,
          ownershipEntityRefs: [
            userEntityRef,
            ...(GROUPS[userEntityRef] ?? []),
          ],
        };
      },
    }),
  });

/** Starts the API on a test backend at 12:10, with a cluster in memory. `decisions` is the permission policy. */
export async function startApi(options: {
  history: History;
  clock?: FakeClock;
  settings?: Partial<DomainSettings>;
  /** None by default. */
  provisioning?: ClusterProvisioning & { namespaces: string[] };
  /** Only for the routes of policies. */
  policies?: {
    gateEvaluations: ApiOptions['gateEvaluations'];
    policyChanges: ApiOptions['policyChanges'];
    orphanedPolicies: ApiOptions['orphanedPolicies'];
    platform: ApiOptions['policy'];
    policyUpgrade?: ApiOptions['policyUpgrade'];
    rego: RegoEngine;
  };
  /** Only for past gates, requests and team rules. */
  db?: ApiOptions['db'];
  /** Only for requests, and actions that the portal runs. */
  requests?: Pick<ApiOptions, 'execution' | 'approvalsConfig'>;
  /** Only for signed records. */
  signer?: Signer;
  connection?: Partial<ApiOptions['connections'][number]>;
  /** Features that only their own tests need. */
  features?: ApiOptions['features'];
}) {
  const { clock = new FakeClock('2026-11-23T12:10:00Z') } = options;
  const store = new InMemoryClusterStore({ now: () => clock.now() });
  store.put(aTemplate());
  store.put(anEnvironment());
  const artifactStore = new InMemoryArtifactStore();
  const decisions: Record<string, PolicyDecision> = {};
  const calls: string[] = [];
  const actionsRegistry = actionsRegistryServiceMock();
  const auditor = mockServices.auditor.mock();
  const auditEvent: Record<'success' | 'fail', jest.Mock> = {
    success: jest.fn(),
    fail: jest.fn(),
  };
  /** Ids of the audit events that failed, oldest first. */
  const failedEvents: string[] = [];
  auditor.createEvent.mockImplementation(
    async ({ eventId }: AuditorServiceCreateEventOptions) => ({
      ...auditEvent,
      fail: async (reason: object) => {
        failedEvents.push(eventId);
        await auditEvent.fail(reason);
      },
    }),
  );
  const policyHealth: Record<'read', jest.Mock> = {
    read: jest.fn().mockResolvedValue({ engine: 'opa', healthy: true }),
  };
  const events: Record<'publish' | 'subscribe', jest.Mock> = {
    publish: jest.fn().mockResolvedValue(undefined),
    subscribe: jest.fn(),
  };
  const catalog = catalogServiceMock({ entities: catalogEntities() });
  const notifications: Record<'send', jest.Mock> = {
    send: jest.fn().mockResolvedValue(undefined),
  };
  const signals: Record<'publish', jest.Mock> = {
    publish: jest.fn().mockResolvedValue(undefined),
  };

  const {
    provisioning,
    policies = {} as NonNullable<typeof options.policies>,
  } = options;
  const started: Partial<Api> = {};
  const plugin = createBackendPlugin({
    pluginId: 'agent-workloads',
    register: reg =>
      reg.registerInit({
        deps: {
          auth: coreServices.auth,
          httpAuth: coreServices.httpAuth,
          httpRouter: coreServices.httpRouter,
          logger: coreServices.logger,
          permissions: coreServices.permissions,
          permissionsRegistry: coreServices.permissionsRegistry,
          signals: signalsServiceRef,
          userInfo: coreServices.userInfo,
        },
        async init(deps) {
          const members = new GroupMembership({ ...deps, catalog, clock });
          const api = createApi({
            ...deps,
            catalog,
            members,
            notifications,
            events,
            actionsRegistry,
            auditor,
            features: [
              attestationFeature(options.signer),
              batchesFeature(),
              insightsFeature(),
              logsFeature(),
              mcpFeature(),
              notificationsFeature(),
              policiesFeature(policies.rego),
              provisioningFeature(
                provisioningSchema.parse({}),
                provisioning && (() => provisioning),
              ),
              requestsFeature(),
              schedulesFeature(),
              setupFeature([]),
              targetsFeature(),
              ...(options.features ?? []),
            ],
            connections: [
              {
                store,
                provisioner: provisioning?.objects,
                ...options.connection,
              },
            ],
            newNamespaces: provisioning?.namespaces ?? [],
            scheduler: mockServices.scheduler.mock(),
            artifactTimeoutMs: 1000,
            history: options.history,
            sealer: TEST_SEALER,
            artifactStores: {
              forNamespace: () => artifactStore,
              listSecrets: async () => ['own-store-secret'],
            },
            secrets: ['portal-secret'],
            policyHealth,
            ...IDLE_EXECUTION,
            ...options.requests,
            db: options.db ?? ({} as ApiOptions['db']),
            gateEvaluations: policies.gateEvaluations,
            policyChanges: policies.policyChanges,
            orphanedPolicies: policies.orphanedPolicies,
            policyUpgrade: policies.policyUpgrade ?? NO_UPGRADE,
            policy: policies.platform,
            approverValidator: new ApproverValidator({ ...deps, members }),
            settings: {
              approvalFloor: {},
              defaultApprovers: ['group:default/risk'],
              unknownRequester: 'twoApprovers',
              ...options.settings,
            },
            gateSeconds: 259_200,
            clock,
            validation: VALIDATION,
          });
          Object.assign(started, api);
          deps.httpRouter.use(api.router);
          api.signals.start();
          api.inventory.start();
        },
      }),
  });
  const backend = await startTestBackend({
    features: [
      plugin,
      permissionsFactory(decisions, calls),
      userInfoFactory(calls),
      createServiceFactory({
        service: signalsServiceRef,
        deps: {},
        factory: () => signals,
      }),
    ],
  });
  return {
    /** For supertest. */
    server: backend.server as unknown as Server,
    stop: () => backend.stop(),
    actionRunner: started.actionRunner,
    extensions: started.extensions,
    store,
    artifactStore,
    catalog,
    policyHealth,
    clock,
    actionsRegistry,
    auditor,
    auditEvent,
    failedEvents,
    signals,
    notifications,
    events,
    /** The questions to other plugins, oldest first. */
    calls,
    /** By permission name. All others are allowed. */
    decisions,
    /** Pages know a change of `decisions` from now on. */
    forget: () => clock.advance(10_000),
  };
}
