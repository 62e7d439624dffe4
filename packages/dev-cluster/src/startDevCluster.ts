import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { applyObject, withEdits } from './applyObject';
import { startArgoEngine } from './argo';
import type { OwnModel } from '../../../scripts/lib/ownModel';
import { inRoot } from '../../../scripts/lib/settings';
import { EMBEDDED, type Ports } from './config';
import { readOrMakeCredentials } from './credentials';
import { applyEnvironment, type EnvironmentSecrets } from './environment';
import { createKubernetesServer } from './kubernetes';
import { lockDataDir } from './lock';
import { LogFiles } from './logs';
import {
  createSampleRepositories,
  getSampleChangeValues,
} from './sampleChanges';
import { applySampleWorkflow } from './sampleWorkflow';
import { LOOPBACK, type Service } from './services/Service';
import { ALL_SERVICES, startServices, type ServiceName } from './startServices';
import { openObjectStore, type ObjectStore } from './store';

export interface DevClusterOptions {
  /** Folder for all data. It is created if it is missing. */
  dataDir: string;
  ports: Ports;
  /** Servers beside the API server and the engine. The default is all of them. */
  services?: readonly ServiceName[];
  /** Creates the example environment. The default is true. */
  environment?: boolean;
  /** By default, the sample CronWorkflow is suspended, so that no test depends on the time of day. */
  runsSampleCron?: boolean;
  /** Answers in place of the stand-in. It is kept in memory only, so the next start does not inherit its key. */
  model?: OwnModel;
  /** Called if a part has ended and cannot be restarted. */
  onFatal?(reason: string): void;
  /** Called with the part that starts. */
  onProgress?(message: string): void;
}

export type Endpoints = { kubernetes: string } & Partial<
  Record<ServiceName, string>
>;

export interface DevCluster {
  kubeconfigPath: string;
  endpoints: Endpoints;
  secrets: EnvironmentSecrets;
  store: ObjectStore;
  /** Stops all parts. Steps that run are ended. They are retried at the next start. */
  stop(): Promise<void>;
}

const CRD_DIR = 'plugins/agent-workloads-common/crds';
/** The namespace of the portal. On other clusters, an administrator creates it. */
const PORTAL_NAMESPACE = 'install/base/namespace.yaml';
const STEPS_BUNDLE = 'packages/agent-steps/dist';
const CHANGE_STEPS_BUNDLE = 'packages/change-steps/dist';

/** Stops the parts in the reverse order of their start, also after a failure. */
class Running {
  private readonly stops: (() => Promise<void> | void)[] = [];
  private stopped: Promise<void> | undefined;

  add(stop: () => Promise<void> | void) {
    this.stops.push(stop);
  }

  stop(): Promise<void> {
    this.stopped ??= this.stopAll();
    return this.stopped;
  }

  private async stopAll() {
    const failures: unknown[] = [];
    for (const stop of this.stops.splice(0).reverse()) {
      try {
        await stop();
      } catch (error) {
        failures.push(error);
      }
    }
    if (failures.length > 0) throw failures[0];
  }
}

async function installForPortal(server: string) {
  const dir = inRoot(CRD_DIR);
  const definitions = readdirSync(dir).filter(
    name => name.endsWith('.yaml') && name !== 'kustomization.yaml',
  );
  const files = definitions.map(name => join(dir, name));
  for (const file of [inRoot(PORTAL_NAMESPACE), ...files]) {
    await applyObject(server, parse(readFileSync(file, 'utf8')));
  }
}

/** `sharedServices` in app-config.yaml has the same services. */
const exampleEnvironment = (ports: Ports) => ({
  cluster: 'embedded',
  namespace: EMBEDDED.namespace,
  title: 'Example environment',
  description: 'Runs pipelines on this machine, with services of its own.',
  owner: 'group:default/market-research',
  system: 'system:default/competitor-intelligence',
  agentImage: EMBEDDED.image,
  browserlessUrl: `http://${LOOPBACK}:${ports.chrome}`,
  litellmUrl: `http://${LOOPBACK}:${ports.model}`,
  postgresDsn: `postgresql://${LOOPBACK}:${ports.postgres}/${EMBEDDED.checkpointDatabase}`,
  bucket: EMBEDDED.bucket,
  allowedHosts: `${LOOPBACK}:${ports.shop}`,
  s3Endpoint: `http://${LOOPBACK}:${ports.s3}`,
  s3Region: EMBEDDED.region,
  networkRules: 'strict',
  testIsolation: false,
  apiServerCidrs: [`${LOOPBACK}/32`],
});

/** Steps cache answers by the model's name, so under the alias a new attempt would repeat the previous model's answer. */
async function chooseModelName(server: string, model: OwnModel | undefined) {
  if (!model) return {};
  const { data: edits } = await withEdits(server, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: {
      name: 'agent-workloads-environment',
      namespace: EMBEDDED.namespace,
    },
  });
  // An endpoint that was set with kubectl expects the alias.
  return 'litellm_url' in Object(edits) ? {} : { modelName: model.name };
}

function endpointsOf(
  kubernetes: string,
  services: Map<ServiceName, Service>,
): Endpoints {
  const others = [...services].map(([name, { endpoint }]) => [name, endpoint]);
  return { kubernetes, ...Object.fromEntries(others) };
}

async function startParts(
  options: DevClusterOptions,
  running: Running,
): Promise<DevCluster> {
  const { dataDir, ports, services: names = ALL_SERVICES } = options;
  const { onFatal = () => {}, onProgress = () => {}, model } = options;
  const logs = new LogFiles(join(dataDir, 'logs'));
  running.add(() => logs.close());
  const secrets = readOrMakeCredentials(dataDir);

  onProgress(`services: ${names.join(', ') || 'none'}`);
  const context = { dataDir, ports, secrets, logs, model, onFatal };
  const services = await startServices(names, context);
  for (const service of services.values()) running.add(() => service.stop());

  onProgress('Kubernetes API');
  const logger = logs.logger('kubernetes');
  const store = await openObjectStore({ dir: join(dataDir, 'state'), logger });
  running.add(() => store.close());
  const podsDir = join(dataDir, 'pods');
  mkdirSync(podsDir, { recursive: true });
  const engine = await startArgoEngine({
    store,
    podsDir,
    artifactStore: {
      endpoint: `http://${LOOPBACK}:${ports.s3}`,
      region: EMBEDDED.region,
      bucket: EMBEDDED.bucket,
      ...secrets.s3,
    },
    images: {
      [EMBEDDED.image]: {
        paths: { '/app': inRoot(STEPS_BUNDLE) },
      },
      [EMBEDDED.changeImage]: {
        paths: { '/app': inRoot(CHANGE_STEPS_BUNDLE) },
      },
    },
    logger: logs.logger('argo'),
  });
  const api = await createKubernetesServer({
    store,
    port: ports.kubernetes,
    podLogs: engine,
    logger,
  });
  // Parts are stopped in the reverse order: the API first, so that no requests arrive.
  running.add(() => engine.stop());
  running.add(() => api.stop());

  onProgress('custom resource and environment');
  await installForPortal(api.url);
  if (options.environment ?? true) {
    await applyEnvironment({
      server: api.url,
      values: {
        ...exampleEnvironment(ports),
        ...(await chooseModelName(api.url, model)),
      },
      secrets,
    });
    await applySampleWorkflow(api.url, ports, {
      runsCron: options.runsSampleCron ?? false,
    });
    if (await createSampleRepositories(dataDir)) {
      const values = {
        ...exampleEnvironment(ports),
        ...(await getSampleChangeValues(dataDir)),
        ...(model && { modelName: model.name }),
      };
      await applyEnvironment({ server: api.url, values, secrets });
    }
  }
  const kubeconfigPath = join(dataDir, 'kubeconfig');
  writeFileSync(kubeconfigPath, api.kubeconfig(EMBEDDED.namespace), {
    mode: 0o600,
  });
  const endpoints = endpointsOf(api.url, services);
  writeFileSync(
    join(dataDir, 'cluster.json'),
    `${JSON.stringify(
      { pid: process.pid, kubeconfigPath, endpoints },
      null,
      2,
    )}\n`,
  );
  return {
    kubeconfigPath,
    endpoints,
    secrets,
    store,
    stop: () => running.stop(),
  };
}

/**
 * Starts the embedded cluster: a subset of the Kubernetes API, an Argo engine that runs steps as local processes, and
 * the services of the example environment.
 */
export async function startDevCluster(
  options: DevClusterOptions,
): Promise<DevCluster> {
  const running = new Running();
  running.add(lockDataDir(options.dataDir));
  try {
    return await startParts(options, running);
  } catch (error) {
    await running.stop().catch(() => {}); // the first failure is reported
    throw error;
  }
}
