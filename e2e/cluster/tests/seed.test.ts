/**
 * The main scenario, from start to end: scaffold an environment, run the shipped pipeline in it, delete the workload,
 * and remove the environment. The tests share that state, and run in order.
 */
import { createHash } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Bucket } from './support/faults/Bucket';
import { Checkpoints } from './support/faults/Checkpoints';
import type { TcpProxy } from './support/faults/TcpProxy';
import type { Node } from './support/faults/PipelineRun';
import { report } from './support/faults/report';
import { listNodeStates } from './support/gateWrites';
import { KubeApi } from './support/KubeApi';
import { kubectl } from './support/kubectl';
import { listOpaDecisions } from './support/opaDecisions';
import { listPodViolations } from './support/podRules';
import { PortalApi, USERS } from './support/portalApi';
import { PortalProcess } from './support/portalProcess';
import { Recorder } from './support/Recorder';
import { getCatalogEntity, type EndedTask } from './support/scaffold';
import {
  proxyEnvironmentS3,
  getProvisioningSettings,
  removeEnvironment,
  scaffoldEnvironment,
  readSecret,
  getServiceAddress,
} from './support/scaffoldedEnvironment';
import { until } from './support/until';
import {
  aWorkload,
  readWorkload,
  untilPhase,
  listWorkflows,
  type Live,
} from './support/workloads';

const PORT = 25_001;
const RUN_TIMEOUT_MS = 300_000;
const SUFFIX = Date.now().toString(36);
const NAMESPACE = `scaffolded-${SUFFIX}`;
const WORKLOAD_NAME = `seed-${SUFFIX}`;
const WORKLOAD_REF = { namespace: NAMESPACE, name: WORKLOAD_NAME };
const SHOP = 'http://shop.agent-workloads-services:8080';
/** A Kubernetes user who has only the role agent-workloads-launcher. */
const KUBECTL_USER = 'lena';

const admin = KubeApi.asAdmin();
let s3Proxy: TcpProxy;
let scaffolderTask: EndedTask;
let portal: PortalProcess;
let rita: PortalApi;
let bucket: Bucket;
let checkpoints: Checkpoints;
let workloadWrites: Recorder;
let workflowWrites: Recorder;
let appliedAt = 0;
let workload: Live;
let workflow: Live;
let nodes: Node[];

async function listPods(): Promise<Live[]> {
  const selector = encodeURIComponent(
    `workflows.argoproj.io/workflow=${workflow.metadata.name}`,
  );
  const { body } = await admin.get(
    `/api/v1/namespaces/${NAMESPACE}/pods?labelSelector=${selector}`,
  );
  return body.items;
}

function getPodNode(template: string): Node {
  const node = nodes.find(
    ({ templateName, type }) => templateName === template && type === 'Pod',
  );
  if (!node) throw new Error(`the run has no pod of ${template}`);
  return node;
}

const sha256 = (bytes: Buffer) =>
  createHash('sha256').update(bytes).digest('hex');

function getTimeSpan(node: Node): { start: number; end: number } {
  return {
    start: Date.parse(node.startedAt ?? ''),
    end: Date.parse(node.finishedAt ?? ''),
  };
}

/** Downloads through the backend's API, from the first attempt. */
function downloadArtifact(nodeId: string, artifact: string, file?: string) {
  const query = file ? `?file=${encodeURIComponent(file)}` : '';
  return rita.download(
    `/workloads/cluster/${NAMESPACE}/${WORKLOAD_NAME}/attempts/1/nodes/${nodeId}/artifacts/${artifact}${query}`,
  );
}

async function bindLauncherRole(user: string): Promise<void> {
  await admin.post(
    `/apis/rbac.authorization.k8s.io/v1/namespaces/${NAMESPACE}/rolebindings`,
    {
      metadata: { name: user },
      roleRef: {
        apiGroup: 'rbac.authorization.k8s.io',
        kind: 'ClusterRole',
        name: 'agent-workloads-launcher',
      },
      subjects: [
        { apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: user },
      ],
    },
  );
}

beforeAll(async () => {
  s3Proxy = await proxyEnvironmentS3(admin, NAMESPACE);
  portal = await PortalProcess.start(admin, PORT, {
    ...(await getProvisioningSettings(admin)),
    environmentEndpoint: `http://${s3Proxy.host}`,
  });
  const startedAt = Date.now();
  scaffolderTask = await scaffoldEnvironment(portal.url, NAMESPACE);
  if (scaffolderTask.status !== 'completed')
    throw new Error(scaffolderTask.log.join('\n'));
  report('seed: scaffolded environment', {
    namespace: NAMESPACE,
    ms: Date.now() - startedAt,
  });
  bucket = new Bucket(
    `${NAMESPACE}-artifacts`,
    await getServiceAddress(admin, NAMESPACE, 'versitygw'),
    await readSecret(admin, NAMESPACE, 'agent-workloads-s3'),
  );
  checkpoints = new Checkpoints(
    await getServiceAddress(admin, NAMESPACE, 'postgres'),
    await readSecret(admin, NAMESPACE, 'agent-workloads-postgres'),
  );
  await bindLauncherRole(KUBECTL_USER);
  rita = await PortalApi.signIn(portal.url, USERS.rita);
  workloadWrites = await Recorder.workload(WORKLOAD_REF);
  workflowWrites = await Recorder.workflows(WORKLOAD_REF);
}, 600_000);

afterAll(async () => {
  workloadWrites?.stop();
  workflowWrites?.stop();
  await portal?.stop();
  await checkpoints?.close();
  await s3Proxy?.close();
  await admin.delete(`/api/v1/namespaces/${NAMESPACE}`);
}, 60_000);

describe('a scaffolded environment', () => {
  it('passes its trial run with its own services, including the isolation check', () => {
    const [text] = scaffolderTask.output.text as Array<{ content: string }>;
    expect(text?.content).toMatch(/^\*\*The trial run passed/);
    expect(text?.content).toContain(
      'Passed: Steps without internet access are isolated',
    );
  });

  it('leaks no Secret value into the logs of the task or the backend', async () => {
    const values = Object.values({
      ...(await readSecret(admin, NAMESPACE, 'agent-workloads-postgres')),
      ...(await readSecret(admin, NAMESPACE, 'agent-workloads-s3')),
      ...(await readSecret(admin, NAMESPACE, 'agent-workloads-litellm')),
    });
    expect(values.length).toBeGreaterThanOrEqual(5);
    const logs = [scaffolderTask.log.join('\n'), portal.log].join('\n');
    const leaked = values.filter(
      value => value.length >= 12 && logs.includes(value),
    );
    expect(leaked).toEqual([]);
  });

  it.each([
    ['environment', `cluster.${NAMESPACE}`],
    ['pipeline', `cluster.${NAMESPACE}.visual-analysis-template`],
  ])('has a catalog entity for the %s', async (_, name) => {
    const entity = await until(`${name} is in the catalog`, () =>
      getCatalogEntity(portal.url, USERS.rita, `resource/default/${name}`),
    );
    expect(entity.spec.owner).toBe('group:default/market-research');
  });
});

describe('a workload applied with kubectl', () => {
  beforeAll(async () => {
    const manifest = aWorkload(WORKLOAD_REF, {
      targetUrls: [`${SHOP}/harbor-goods/`],
      orchestration: {
        workflowTemplateRef: { name: 'visual-analysis-template' },
        parameters: { max_captures: '2' },
      },
    });
    appliedAt = Date.now();
    const { code, output } = await kubectl(
      ['--as', KUBECTL_USER, 'apply', '-f', '-'],
      manifest,
    );
    if (code !== 0) throw new Error(output);
    workload = await untilPhase(
      admin,
      WORKLOAD_REF,
      'Completed',
      RUN_TIMEOUT_MS,
    );
    [workflow] = (await listWorkflows(admin, WORKLOAD_REF)) as [Live];
    nodes = Object.values(workflow.status.nodes);
  }, RUN_TIMEOUT_MS + 60_000);

  it('passes its gate and completes without a human approval', () => {
    expect(workload.status).toMatchObject({
      phase: 'Completed',
      argoPhase: 'Succeeded',
      argoWorkflow: { uid: workflow.metadata.uid },
    });
    const phases = workloadWrites.events.map(
      ({ object }) => object.status?.phase,
    );
    expect(phases).toContain('Suspended');
  });

  it('has a status that the user who applied it is forbidden to patch', async () => {
    const { code, output } = await kubectl([
      '--as',
      KUBECTL_USER,
      '-n',
      NAMESPACE,
      'patch',
      'agentworkload',
      WORKLOAD_NAME,
      '--subresource=status',
      '--type=merge',
      '--patch',
      '{"status":{"phase":"Completed"}}',
    ]);
    expect(code).not.toBe(0);
    expect(output).toContain('Forbidden');
  });

  it('is the controlling owner of exactly one Workflow', () => {
    expect(workflowWrites.uids).toHaveLength(1);
    expect(workflow.metadata.ownerReferences).toEqual([
      expect.objectContaining({
        kind: 'AgentWorkload',
        name: WORKLOAD_NAME,
        uid: workload.metadata.uid,
        controller: true,
        blockOwnerDeletion: true,
      }),
    ]);
  });

  it('stores checkpoints in PostgreSQL', async () => {
    const count = await checkpoints.count({
      namespace: NAMESPACE,
      workloadUid: workload.metadata.uid,
      jobId: WORKLOAD_NAME,
    });
    expect(count).toBeGreaterThan(2);
    report('seed: checkpoints', {
      workload: WORKLOAD_NAME,
      uid: workload.metadata.uid,
      rows: count,
    });
  });

  it('runs the screenshot and DOM steps in parallel', () => {
    const screenshot = getPodNode('screenshot');
    const dom = getPodNode('dom');
    const times = [screenshot, dom].map(getTimeSpan);
    const overlap =
      Math.min(...times.map(({ end }) => end)) -
      Math.max(...times.map(({ start }) => start));
    expect(overlap).toBeGreaterThan(0);
    report('seed: screenshot and dom', {
      screenshot: [screenshot.startedAt, screenshot.finishedAt],
      dom: [dom.startedAt, dom.finishedAt],
      overlapSeconds: overlap / 1000,
    });
  });

  it('is auto-approved by the OPA server, and resumed once', async () => {
    const states = listNodeStates(workflowWrites.events, 'suspend-gate');
    expect(states.map(({ phase }) => phase)).toEqual(['Running', 'Succeeded']);
    const [gate] = workload.status.gates;
    expect(gate).toMatchObject({
      state: 'Approved',
      policy: { engine: 'opa', verdict: 'allow' },
    });
    const decisions = await listOpaDecisions(WORKLOAD_NAME);
    const decision = decisions.find(
      ({ decision_id: id }) => id === gate.policy.decisionId,
    );
    expect(decision?.result.verdict).toBe('allow');
    const confidence = Number(decision?.input.confidence);
    expect(confidence).toBeGreaterThanOrEqual(0.95);
    const node = nodes.find(({ type }) => type === 'Suspend');
    report('seed: gate', {
      node: node?.id,
      message: node?.message,
      confidence,
      threshold: gate.terms.threshold,
      decisionId: gate.policy.decisionId,
      revision: gate.policy.revision,
      evaluations: decisions.length,
      gateWrites: states.length - 1,
    });
  });

  it('serves its artifacts with the recorded sizes and checksums', async () => {
    const { workflowArtifacts } = workload.status;
    expect(Object.keys(workflowArtifacts).sort()).toEqual([
      'dom',
      'scraper',
      'screenshot',
      'synthesis',
    ]);
    const objectKeys = Object.keys(await bucket.list());
    for (const url of Object.values<string>(workflowArtifacts)) {
      const [bucketName, ...path] = url.replace('s3://', '').split('/');
      expect(bucketName).toBe(bucket.name);
      const matches = objectKeys.filter(key => key.startsWith(path.join('/')));
      expect(matches, url).not.toHaveLength(0);
    }
    const { body } = await rita.workload(
      NAMESPACE,
      WORKLOAD_NAME,
      '/attempts/1/artifacts',
    );
    const files: Live[] = body.items.filter(
      ({ sha256: digest }: Live) => digest !== undefined,
    );
    for (const { nodeId, artifact, file, sha256: digest, bytes } of files) {
      const download = await downloadArtifact(nodeId, artifact, file);
      expect(download.status, `${artifact} ${file ?? ''}`).toBe(200);
      expect(download.bytes).toHaveLength(bytes);
      expect(sha256(download.bytes)).toBe(digest);
    }
    const names = files.map(({ step, artifact }) => `${step}/${artifact}`);
    expect(names).toEqual(
      expect.arrayContaining([
        'scraper/pages',
        'screenshot/screenshots',
        'dom/facts',
        'synthesis/report',
        'synthesis/report-json',
      ]),
    );
    report('seed: artifacts', {
      workflowArtifacts,
      filesVerified: files.length,
      bytes: files.reduce((sum, file) => sum + file.bytes, 0),
      objectsInBucket: objectKeys.filter(key =>
        key.includes(`/${workload.metadata.uid}/`),
      ).length,
    });
  });

  it('stores a report about the shop in the S3 bucket', async () => {
    const prefix = `runs/${NAMESPACE}/${workload.metadata.uid}/${WORKLOAD_NAME}/${workflow.metadata.uid}`;
    const text = await bucket.text(`${prefix}/synthesis/report.md`);
    expect(text).toMatch(/harbor/i);
  });

  it('runs in restricted pods with resource limits, a read-only root and no service account token', async () => {
    const { body } = await admin.get(`/api/v1/namespaces/${NAMESPACE}`);
    const level = body.metadata.labels['pod-security.kubernetes.io/enforce'];
    expect(level).toBe('restricted');
    const pods = await listPods();
    expect(pods.length).toBeGreaterThanOrEqual(4);
    expect(pods.flatMap(listPodViolations)).toEqual([]);
    report('seed: pods', {
      pods: pods.map(({ metadata }) => metadata.name),
      containers: pods.flatMap(({ spec }) => [
        ...(spec.initContainers ?? []),
        ...spec.containers,
      ]).length,
      podSecurity: level,
    });
  });

  it('completes after its gate is resolved, and reports the durations', () => {
    const [opened, resolved] = listNodeStates(
      workflowWrites.events,
      'suspend-gate',
    );
    const completedAt = workloadWrites.firstAt(
      ({ status }) => status?.phase === 'Completed',
    );
    if (!opened || !resolved || !completedAt)
      throw new Error('no gate was seen');
    report('seed: times', {
      portalStartMs: portal.startMs,
      submitToGateMs: opened.at - appliedAt,
      gateToResolvedMs: resolved.at - opened.at,
      gateToCompletedMs: completedAt - opened.at,
      submitToCompletedMs: completedAt - appliedAt,
      workflowWrites: workflowWrites.events.length,
      statusWrites: workloadWrites.events.length,
    });
    expect(completedAt).toBeGreaterThan(resolved.at);
  });
});

describe('deleting the workload', () => {
  it('removes its Workflow and pods, and keeps its archived record and artifacts', async () => {
    const { code, output } = await kubectl([
      '--as',
      KUBECTL_USER,
      '-n',
      NAMESPACE,
      'delete',
      'agentworkload',
      WORKLOAD_NAME,
      '--wait=false',
    ]);
    expect(code, output).toBe(0);
    const startedAt = Date.now();
    await until(
      'workload, Workflow and pods are gone',
      async () =>
        (await readWorkload(admin, WORKLOAD_REF)) === undefined &&
        (await listWorkflows(admin, WORKLOAD_REF)).length === 0 &&
        (await listPods()).length === 0,
      60_000,
    );
    const goneMs = Date.now() - startedAt;
    const { status, body } = await rita.workload(NAMESPACE, WORKLOAD_NAME);
    expect(status).toBe(200);
    expect(body).toMatchObject({
      uid: workload.metadata.uid,
      archived: true,
      phase: 'Completed',
    });
    const attempt = await rita.workload(
      NAMESPACE,
      WORKLOAD_NAME,
      '/attempts/1',
    );
    expect(attempt.body).toMatchObject({
      archived: true,
      workflowUid: workflow.metadata.uid,
    });
    const steps = attempt.body.nodes.map((node: Live) => node.displayName);
    expect(steps).toEqual(expect.arrayContaining(['scraper', 'synthesis']));
    const synthesis = attempt.body.nodes.find(
      (node: Live) => node.displayName === 'synthesis',
    );
    const download = await downloadArtifact(synthesis.id, 'report');
    expect(download.status).toBe(200);
    report('seed: deleted', {
      goneMs,
      archivedAttempt: attempt.body.attempt,
      reportBytes: download.bytes.length,
    });
  }, 90_000);
});

describe('removing the environment', () => {
  it('deletes its namespace and catalog entity, and keeps its runs in the archive', async () => {
    const startedAt = Date.now();
    const removed = await removeEnvironment(portal.url, NAMESPACE);
    expect(removed.status, removed.log.join('\n')).toBe('completed');
    const { status } = await admin.get(`/api/v1/namespaces/${NAMESPACE}`);
    expect(status).toBe(404);
    report('seed: environment removed', { ms: Date.now() - startedAt });
    await until('the environment is removed from the catalog', async () => {
      const name = `resource/default/cluster.${NAMESPACE}`;
      return (
        (await getCatalogEntity(portal.url, USERS.rita, name)) === undefined
      );
    });
    const archived = await rita.workload(NAMESPACE, WORKLOAD_NAME);
    expect(archived.status).toBe(200);
    expect(archived.body).toMatchObject({ archived: true, phase: 'Completed' });
  }, 240_000);
});
