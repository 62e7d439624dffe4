import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  ARGO_API_VERSION,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { startS3 } from '@agent-workloads/dev-cluster/src/services/s3/startS3';
import { freePort } from '@agent-workloads/dev-cluster/test/ports';
import { expect, it, onTestFinished } from 'vitest';
import {
  objectsOf,
  renderEnvironment,
} from '../../../scripts/lib/renderEnvironment';
import { IMAGE } from '../argo/specs';
import { eventually } from '../kubernetes/TestCluster';
import { openEmbeddedPortal } from '../engine/openEmbeddedPortal';

const BUCKET = 'team-files';
const PROPOSAL = {
  summary: 'One refund',
  actions: [{ id: 'a', kind: 'refund', title: 'Refund order 7' }],
};

const PIPELINE = {
  apiVersion: ARGO_API_VERSION,
  kind: 'WorkflowTemplate',
  metadata: { name: 'refunds', labels: { [LABELS.pipeline]: 'true' } },
  spec: {
    entrypoint: 'main',
    securityContext: { runAsNonRoot: true, runAsUser: 65532 },
    volumes: [{ name: 'out', emptyDir: {} }],
    templates: [
      {
        name: 'main',
        dag: {
          tasks: [
            { name: 'propose', template: 'propose' },
            { name: 'gate', template: 'gate', depends: 'propose' },
          ],
        },
      },
      { name: 'gate', suspend: {} },
      {
        name: 'propose',
        container: {
          image: IMAGE,
          command: ['sh', '-c', 'echo "$PROPOSAL" > proposal.json'],
          env: [{ name: 'PROPOSAL', value: JSON.stringify(PROPOSAL) }],
          workingDir: '/out',
          volumeMounts: [{ name: 'out', mountPath: '/out' }],
        },
        outputs: {
          artifacts: [
            {
              name: 'proposal',
              path: '/out/proposal.json',
              archive: { none: {} },
            },
          ],
        },
      },
    ],
  },
};

/** Starts an S3 server with its own keys, and returns its entry for app-config. */
async function startStore(accessKey: string, buckets: string[]) {
  const dir = await mkdtemp(join(tmpdir(), 'contract-s3-'));
  const secretKey = `${accessKey}-secret`;
  const { endpoint, stop } = await startS3({
    dir,
    port: await freePort(),
    credentials: { accessKey, secretKey },
    buckets,
  });
  onTestFinished(async () => {
    await stop();
    await rm(dir, { recursive: true });
  });
  return {
    endpoint,
    accessKeyId: accessKey,
    secretAccessKey: secretKey,
    forcePathStyle: true,
  };
}

/** Launches a workload in an environment whose steps write to a second S3 server. */
async function launch({ isListed }: { isListed: boolean }) {
  const shared = await startStore('shared', []);
  const own = await startStore('team', [BUCKET]);
  const stores = isListed ? [{ ...own, namespaces: ['*'] }] : [];
  const { admin, api, connection, namespace, stop } = await openEmbeddedPortal({
    argo: { images: { [IMAGE]: { paths: {} } } },
    config: { artifacts: { s3: shared, stores } },
  });
  onTestFinished(stop);
  const create = (group: string, resource: string, body: object) =>
    admin.request({
      method: 'POST',
      path: `${group}/namespaces/${namespace}/${resource}`,
      body,
    });
  const environment = renderEnvironment({
    cluster: 'test',
    namespace,
    title: 'Own S3',
    owner: 'group:default/risk',
    pipeline: 'none',
    agentImage: IMAGE,
    s3Endpoint: own.endpoint,
    bucket: BUCKET,
  });
  for (const object of objectsOf(environment))
    if (object.kind === 'ConfigMap')
      await create('/api/v1', 'configmaps', object);
  await create('/api/v1', 'secrets', {
    metadata: { name: 'agent-workloads-s3' },
    stringData: { accesskey: own.accessKeyId, secretkey: own.secretAccessKey },
  });
  await create(`/apis/${ARGO_API_VERSION}`, 'workflowtemplates', PIPELINE);
  await eventually(
    'the backend knows the pipeline',
    async () => connection.store.templates.list(namespace)[0],
  );
  const ref = { cluster: 'test', namespace, name: 'refund' };
  await create('/apis/agent-workloads.io/v1alpha1', 'agentworkloads', {
    apiVersion: 'agent-workloads.io/v1alpha1',
    kind: 'AgentWorkload',
    metadata: { name: ref.name },
    spec: {
      objective: 'Refund',
      orchestration: { workflowTemplateRef: { name: 'refunds' } },
    },
  });
  return {
    api,
    ref,
    getStatus: () => connection.store.workloads.get(ref)?.status,
  };
}

it('opens a gate with the proposal from a listed S3 store', async () => {
  const { api, ref, getStatus } = await launch({ isListed: true });
  const gate = await eventually(
    'the gate opens',
    async () => getStatus()?.gates?.[0],
  );
  expect(
    JSON.stringify(await api.getGate(ref, { attempt: 1, nodeId: gate.nodeId })),
  ).toContain('Refund order 7');
});

it("says which config a gate needs if its S3 store isn't listed", async () => {
  const { getStatus } = await launch({ isListed: false });
  await expect
    .poll(() => JSON.stringify(getStatus()), { timeout: 60_000 })
    .toMatch(/can't open.*doesn't know the S3 store.*artifacts\.stores/);
});
