import { ConfigReader } from '@backstage/config';
import type {
  ArtifactStore,
  PolicyEvaluator,
  PolicyEngine,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { JsonObject } from '@backstage/types';
import type { Router } from 'express';
import {
  type BackendOptions,
  type Backend,
  createBackend,
} from '../createBackend';
import type { Edges, Cluster } from '../core/wiring/edges';
import type { BackstageServices } from '../core/wiring/backstageServices';
import type { DomainSettings } from '../core/domain/workload/settings';
import type { ReconcilerPorts } from '../core/reconciler/ports';
import { FakeClock } from './FakeClock';
import { openTestDatabase } from './openTestDatabase';
import { InMemoryClusterStore } from './InMemoryClusterStore';
import { loadConfig } from '../core/config/loadConfig';
import { TEST_KEY } from './testSealer';
import { createValidationRouter } from '../core/api/rest/validation';
import { createBackstageStubs } from './backstageStubs';
import { aConnection } from './aConnection';
import { ArtifactStores } from '../core/storage/artifacts/ArtifactStores';
import { RegoEngine } from '../core/policy/RegoEngine';
import { PendingPodInspector } from '../core/reconciler/PendingPodInspector';

export interface TestBackendOptions
  extends
    Partial<Pick<BackendOptions, 'db' | 'signer' | 'validation'>>,
    Partial<Pick<Edges, 'clock' | 'openRegoEngine'>> {
  /** Default: an empty cluster in memory. */
  connection?: Partial<Cluster>;
  /** The bucket of every namespace. Default: the stores in `config`. */
  bucket?: ArtifactStore;
  /** Default: a policy that leaves every gate to people. */
  policy?: PolicyEvaluator;
  backstage?: Partial<BackstageServices>;
  /** Keys of `agentWorkloads` in app-config. */
  config?: JsonObject;
  /** Replaces what the config makes of those keys. */
  settings?: Partial<DomainSettings>;
  pluginSources?: string[];
}

/** It keeps no state, and takes long to compile. */
let validation: Router | undefined;

/** The real backend, with other edges. Nothing runs in the background before `start`. */
export function createTestBackend(
  options: TestBackendOptions = {},
): Backend & { ports: ReconcilerPorts } {
  const { clock = new FakeClock(), db = openTestDatabase(), bucket } = options;
  const { pluginSources = ['agent-workloads', 'scaffolder'] } = options;
  const store =
    options.connection?.store ??
    new InMemoryClusterStore({ now: () => clock.now() });
  const config = loadConfig(
    new ConfigReader({
      app: { baseUrl: 'https://portal.example' },
      backend: { actions: { pluginSources } },
      agentWorkloads: {
        clusters: [
          {
            name: store.name,
            url: 'https://cluster.example',
            serviceAccountToken: 'portal-secret',
          },
        ],
        integrity: { key: TEST_KEY },
        // Only the permission policy limits callers, unless a test names other administrators.
        administrators: ['*', 'external:test-service'],
        ...options.config,
      },
    }),
  );
  validation ??= createValidationRouter();
  const {
    policy = {
      engine: 'test',
      evaluate: async () => ({ verdict: 'review', reasons: [] }),
    },
  } = options;
  const configuredStores = new ArtifactStores(config, [store]);
  const backend = createBackend({
    db,
    backstage: { ...createBackstageStubs(), ...options.backstage },
    config: {
      ...config,
      settings: { ...config.settings, ...options.settings },
    },
    edges: {
      clock,
      clusterClients: [{ ...aConnection(store), ...options.connection }],
      artifactStores: {
        forNamespace: (cluster, namespace) =>
          bucket ?? configuredStores.forNamespace(cluster, namespace),
        listSecrets: async () => ['own-store-secret'],
      },
      // Whoever opened the engine stops it.
      policy: policy as PolicyEngine,
      openRegoEngine:
        options.openRegoEngine ?? (timeoutMs => new RegoEngine({ timeoutMs })),
    },
    signer: options.signer,
    validation: options.validation ?? validation,
  });
  const { services } = backend;
  const [connection] = services.clusterClients;
  if (!connection) throw new Error('The backend has no cluster');
  // A spread would build the router.
  return Object.assign(backend, {
    /** For tests that call `reconcile` themselves. */
    ports: {
      ...services,
      ...connection,
      artifacts: bucket,
      pendingPods: new PendingPodInspector(),
    },
  });
}
