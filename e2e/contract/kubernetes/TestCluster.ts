import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  ApiException,
  ApiextensionsV1Api,
  CoordinationV1Api,
  CoreV1Api,
  CustomObjectsApi,
  KubeConfig,
  KubernetesObjectApi,
  loadYaml,
  PatchStrategy,
  setHeaderOptions,
  V1CustomResourceDefinition,
} from '@kubernetes/client-node';
import { RawApi } from './RawApi';

const CRDS = join(__dirname, '../../../plugins/agent-workloads-common/crds');

/** The fields of a custom resource that the tests read. */
export interface Custom {
  apiVersion?: string;
  kind?: string;
  metadata?: Record<string, unknown> & { name?: string };
  spec?: Record<string, unknown>;
  status?: Record<string, unknown>;
}

export const WORKLOADS = {
  group: 'agent-workloads.io',
  version: 'v1alpha1',
  plural: 'agentworkloads',
};

export const WORKFLOWS = {
  group: 'argoproj.io',
  version: 'v1alpha1',
  plural: 'workflows',
};

export const CONFIG_MAPS = { group: '', version: 'v1', plural: 'configmaps' };

/** A valid workload. */
export const aWorkload = (
  name: string,
  spec: Record<string, unknown> = {},
): Custom => ({
  apiVersion: 'agent-workloads.io/v1alpha1',
  kind: 'AgentWorkload',
  metadata: { name },
  spec: {
    objective: 'Compare the prices',
    orchestration: { workflowTemplateRef: { name: 'visual-analysis' } },
    ...spec,
  },
});

/** The API server's answer to a refused request. */
export interface Refusal {
  code: number;
  reason?: string;
  message?: string;
  details?: {
    causes?: Array<{ field: string; reason: string; message: string }>;
  };
}

/** Returns the Status of a refused request. Fails if the API server accepts the request. */
export async function refusalOf(request: Promise<unknown>): Promise<Refusal> {
  try {
    await request;
  } catch (error) {
    if (!(error instanceof ApiException)) throw error;
    const body: unknown =
      typeof error.body === 'string' ? JSON.parse(error.body) : error.body;
    return { ...(body as Refusal), code: error.code };
  }
  throw new Error('the request was accepted, but should have been refused');
}

/** Waits until `look` finds something. */
export async function eventually<T>(
  what: string,
  look: () => T | undefined | Promise<T | undefined>,
  timeoutMs = 20_000,
): Promise<T> {
  const since = Date.now();
  for (;;) {
    const found = await look();
    if (found !== undefined) return found;
    const waitedMs = Date.now() - since;
    if (waitedMs > timeoutMs) {
      throw new Error(`not within ${timeoutMs} ms: ${what}`);
    }
    // Each look takes CPU from what the test waits for, so long waits look less often.
    await sleep(Math.min(50 + waitedMs / 20, 1000));
  }
}

export const AS_MERGE = setHeaderOptions(
  'Content-Type',
  PatchStrategy.MergePatch,
);

const PORTAL =
  'system:serviceaccount:agent-workloads-system:agent-workloads-portal';

/** Sends a merge patch as the portal. If the admission policy is installed, only the portal may write the status. */
export const AS_PORTAL = setHeaderOptions(
  'Impersonate-Group',
  'system:masters',
  setHeaderOptions('Impersonate-User', PORTAL, AS_MERGE),
);

export const AS_STRATEGIC = setHeaderOptions(
  'Content-Type',
  PatchStrategy.StrategicMergePatch,
);

export const AS_JSON_PATCH = setHeaderOptions(
  'Content-Type',
  PatchStrategy.JsonPatch,
);

/** A cluster with a new namespace for the tests. */
export class TestCluster {
  readonly core: CoreV1Api;
  readonly custom: CustomObjectsApi;
  readonly objects: KubernetesObjectApi;
  readonly leases: CoordinationV1Api;
  readonly raw: RawApi;
  readonly namespace = `contract-${Date.now().toString(36)}-${process.pid}`;

  private constructor(readonly config: KubeConfig) {
    this.core = config.makeApiClient(CoreV1Api);
    this.custom = config.makeApiClient(CustomObjectsApi);
    this.leases = config.makeApiClient(CoordinationV1Api);
    this.objects = KubernetesObjectApi.makeApiClient(config);
    this.raw = new RawApi(config);
  }

  /** Installs the CRDs and creates the namespace. */
  static async open(kubeconfig: string): Promise<TestCluster> {
    const config = new KubeConfig();
    config.loadFromString(kubeconfig);
    const cluster = new TestCluster(config);
    await installCrds(config);
    const body = { metadata: { name: cluster.namespace } };
    await cluster.core.createNamespace({ body });
    return cluster;
  }

  async close(): Promise<void> {
    await this.core.deleteNamespace({ name: this.namespace });
  }

  /** Workloads in the test's namespace. */
  get workloads() {
    return { ...WORKLOADS, namespace: this.namespace };
  }

  get workflows() {
    return { ...WORKFLOWS, namespace: this.namespace };
  }

  /** The path of a collection in the test's namespace, or of one object in it. */
  pathOf({ group, version, plural }: typeof WORKLOADS, name?: string): string {
    const root = group ? `/apis/${group}/${version}` : `/api/${version}`;
    const path = `${root}/namespaces/${this.namespace}/${plural}`;
    return name === undefined ? path : `${path}/${name}`;
  }

  async create(body: Custom): Promise<Custom> {
    return this.custom.createNamespacedCustomObject({
      ...this.workloads,
      body,
    });
  }

  async read(name: string): Promise<Custom> {
    return this.custom.getNamespacedCustomObject({ ...this.workloads, name });
  }

  async merge(name: string, body: object): Promise<Custom> {
    return this.custom.patchNamespacedCustomObject(
      { ...this.workloads, name, body },
      AS_MERGE,
    );
  }

  async mergeStatus(name: string, status: object): Promise<Custom> {
    return this.custom.patchNamespacedCustomObjectStatus(
      { ...this.workloads, name, body: { status } },
      AS_PORTAL,
    );
  }

  async jsonPatch(name: string, body: object[]): Promise<Custom> {
    return this.custom.patchNamespacedCustomObject(
      { ...this.workloads, name, body },
      AS_JSON_PATCH,
    );
  }
}

/** The backend writes nothing to a cluster that lacks one of them. */
export async function installCrds(config: KubeConfig): Promise<void> {
  const api = config.makeApiClient(ApiextensionsV1Api);
  for (const file of readdirSync(CRDS)) {
    if (file === 'kustomization.yaml') continue;
    const body = loadYaml<V1CustomResourceDefinition>(
      readFileSync(join(CRDS, file), 'utf8'),
    );
    await api.createCustomResourceDefinition({ body }).catch(error => {
      if (!(error instanceof ApiException && error.code === 409)) throw error;
    });
    await eventually('the definition is established', async () => {
      const found = await api.readCustomResourceDefinition({
        name: body.metadata?.name ?? '',
      });
      return found.status?.conditions?.find(
        ({ type, status }) => type === 'Established' && status === 'True',
      );
    });
  }
}
