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
import {
  anEnvironment,
  aTemplate,
  FakeClock,
  InMemoryClusterStore,
} from '../../../testUtils';
import { createValidationRouter } from '../../api/rest/validation';
import { InMemoryArtifactStore } from './InMemoryArtifactStore';
import {
  type TestBackendOptions,
  createTestBackend,
} from '../../../testUtils/createTestBackend';
import type { aBackstage } from '../../execution/__testUtils__/aBackstage';
import { Provisioner } from '../../../features/provisioning/apply/Provisioner';
import { EnvironmentRemover } from '../../../features/provisioning/environments/EnvironmentRemover';
import { WorkloadSignals } from '../../api/read/WorkloadSignals';
import { InventoryEvents } from '../../api/inventory/InventoryEvents';
import type { ClusterProvisioning } from '../../../features/provisioning/createProvisioning';

const VALIDATION = createValidationRouter({ responses: true });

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

/** Returns a function that undoes it. Unlike a spy, this outlasts `restoreAllMocks`. */
function replaceMethods(target: object, methods: object = {}): () => void {
  const before = Object.getOwnPropertyDescriptors(target);
  Object.assign(
    target,
    Object.fromEntries(
      Object.entries(methods).filter(([name]) => name in before),
    ),
  );
  return () => Object.defineProperties(target, before);
}

/** Starts the API on a test backend at 12:10, with a cluster in memory. `decisions` is the permission policy. */
export async function startApi(
  options: Omit<TestBackendOptions, 'clock' | 'backstage'> & {
    clock?: FakeClock;
    /** Replaces methods of the services that change the cluster. There is no provisioner by default. */
    provisioning?: Partial<ClusterProvisioning> & { namespaces: string[] };
    /** Backstage's actions and templates. None by default. */
    offered?: ReturnType<typeof aBackstage>;
  } = {},
) {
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
  const events: Record<'publish' | 'subscribe', jest.Mock> = {
    publish: jest.fn().mockResolvedValue(undefined),
    subscribe: jest.fn(),
  };
  const catalog = catalogServiceMock({
    entities: [...catalogEntities(), ...(options.offered?.entities ?? [])],
  });
  const notifications: Record<'send', jest.Mock> = {
    send: jest.fn().mockResolvedValue(undefined),
  };
  const signals: Record<'publish', jest.Mock> = {
    publish: jest.fn().mockResolvedValue(undefined),
  };

  const { provisioning, offered } = options;
  const undos = [
    replaceMethods(Provisioner.prototype, provisioning?.provisioner),
    replaceMethods(EnvironmentRemover.prototype, provisioning?.remover),
  ];
  let created: ReturnType<typeof createTestBackend> | undefined;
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
        async init({ httpRouter, ...deps }) {
          created = createTestBackend({
            clock,
            bucket: artifactStore,
            pluginSources: offered?.pluginSources,
            validation: VALIDATION,
            ...options,
            backstage: {
              ...offered?.options.backstage,

              ...deps,
              catalog,
              notifications,
              events,
              actionsRegistry,
              auditor,
            },
            connection: {
              store,
              provisioner: provisioning?.objects,
              ...options.connection,
            },
            config: {
              artifacts: { timeoutMs: 1000 },
              provisioning: {
                namespaces: provisioning?.namespaces ?? [],
                ...(provisioning?.sharedValues && {
                  sharedServices: [
                    { cluster: store.name, ...provisioning.sharedValues },
                  ],
                }),
              },
              ...options.config,
            },
            settings: {
              defaultApprovers: ['group:default/risk'],
              ...options.settings,
            },
          });
          httpRouter.use(created.router);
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
  if (!created) throw new Error('The plugin did not start');
  const { services, ports, extensions, actionRunner, controllers } = created;
  new WorkloadSignals(services).start();
  new InventoryEvents(services).start();
  return {
    /** For supertest. */
    server: backend.server as unknown as Server,
    async stop() {
      undos.forEach(undo => undo());
      await backend.stop();
      await Promise.all(
        services.clusterClients.map(one => one.pipelinePolicies.stop()),
      );
    },
    services,
    ports,
    extensions,
    actionRunner,
    controllers,
    db: services.db,
    history: services.history,
    store,
    artifactStore,
    catalog,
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
