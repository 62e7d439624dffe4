import {
  NO_DEADLINE,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mockCredentials } from '@backstage/backend-test-utils';
import { ServiceUnavailableError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { Readable } from 'node:stream';
import request from 'supertest';
import { computeEvidenceDigest } from '../../core/domain/gate/evidence';
import type { ArgoNode, Workflow } from '../../core/domain/argo/types';
import { readWorkflow } from '../../core/domain/run/readWorkflow';
import { aTarball } from '../../core/storage/runFiles/__testUtils__/aTarball';
import { RunFiles } from '../../core/storage/runFiles/RunFiles';
import { anArchivedAttempt } from '../../core/wiring/__testUtils__/anArchivedAttempt';
import { startApi } from '../../core/wiring/__testUtils__/startApi';
import {
  aDecision,
  aGate,
  aWorkflow,
  aWorkload,
  NODE_IDS,
  TEST_SEALS,
} from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { openRecord } from '../../testUtils/openRecord';
import { generatePrivateKey, Signer } from './Signer';
import { RUN_KINDS } from '../../core/domain/run/runKind';

const GATE = `/attempts/1/gates/${NODE_IDS.gate}`;
const LOG = `/attempts/1/nodes/${NODE_IDS.dom}/log`;
const SECRET = 'own-store-secret';
const WORKFLOW = {
  name: 'competitors-1',
  namespace: 'demo',
  uid: 'workflow-uid-1',
};
const ARGO_URL = 'https://argo.example/workflows/demo/competitors-1';
const connection = aConnectedNamespace({
  artifacts: { bucket: 'team', prefix: 'ours/' },
  argoUrl: 'https://argo.example',
  logUrl: 'https://logs.example/{pod}',
});
const signer = new Signer(generatePrivateKey());

let api: Awaited<ReturnType<typeof startApi>>;
let gate: WorkloadGate;

function aRun(
  stage: 'waiting' | 'succeeded',
  { database = 'prod', bucket = 'team' } = {},
): Workflow {
  const workflow = aWorkflow(stage, {
    metadata: { annotations: { 'agent-workloads.io/terms': '' } },
    status: {
      artifactRepositoryRef: {
        artifactRepository: { s3: { bucket, endpoint: 's3.example' } },
      },
    },
  });
  const { nodes = {}, storedWorkflowTemplateSpec: spec = {} } =
    workflow.status ?? {};
  const change = (id: string, fields: Partial<ArgoNode>) =>
    Object.assign(nodes[id] ?? {}, fields);
  Object.keys(nodes).forEach(id => change(id, { outputs: undefined }));
  spec.arguments = {
    parameters: [
      { name: 'database', value: database },
      { name: 'token', value: SECRET },
    ],
  };
  workflow.spec.arguments = { parameters: [{ name: 'token', value: SECRET }] };
  const outputs = { parameters: [{ name: 'go', valueFrom: { supplied: {} } }] };
  spec.templates = spec.templates?.map(template =>
    template.suspend ? { ...template, outputs } : template,
  );
  change(NODE_IDS.gate, {
    inputs: { parameters: [{ name: 'note', value: `Use ${SECRET}` }] },
  });
  change(NODE_IDS.dom, {
    outputs: {
      result: 'x'.repeat(300_000),
      artifacts: [
        { name: 'proposal', s3: { key: 'ours/a.tgz' } },
        { name: 'deleted', s3: { key: 'ours/b.tgz' } },
        { name: 'main-logs', s3: { key: 'ours/main.log' } },
        { name: 'prefix', s3: { key: 'ours/../theirs/a.tgz' } },
        {
          name: 'server',
          s3: { key: 'ours/a.tgz', bucket, endpoint: 'other.example' },
        },
        { name: 'gcs', gcs: { key: 'ours/a.tgz', bucket } },
        { name: 'optional', optional: true },
      ],
    },
  });
  return workflow;
}

const get = (path: string) =>
  request(api.server)
    .get(`/api/agent-workloads/workloads/embedded/demo/competitors${path}`)
    .set('Authorization', mockCredentials.user.header('user:default/grace'));
const putGates = (gates: WorkloadGate[]) =>
  api.store.put(
    aWorkload({
      status: { phase: 'Running', attempt: 1, argoWorkflow: WORKFLOW, gates },
    }),
  );

async function archive(
  change: Partial<WorkloadGate>,
  run = aRun('succeeded'),
): Promise<void> {
  const {
    graph: nodes,
    artifacts,
    trace,
  } = readWorkflow(run, {
    kind: RUN_KINDS.connected,
    prefix: '',
    connection: api.store.connections.get('demo'),
  });
  const record = anArchivedAttempt(api.store);
  record.spec.orchestration.workflowRef = { ...WORKFLOW, creator: 'ci' };
  await api.history.upsert({
    ...record,
    workloadUid: 'workload-uid-1',
    name: 'competitors',
    authors: ['user:default/ada'],
    bucket: 'team',
    workflow: WORKFLOW,
    status: { gates: [{ ...gate, ...change }] },
    nodes,
    artifacts,
    trace,
  });
  api.store.workloads.receive(aWorkload(), false);
}

async function readRecord() {
  const { body } = await get(`${GATE}/attestation`);
  expect(body.error).toBeUndefined();
  return openRecord(body, signer.keys[0]?.publicKey ?? '')?.predicate;
}

async function openGate(plan: string): Promise<void> {
  api.artifactStore.put('team', 'ours/a.tgz', aTarball({ 'plan.txt': plan }));
  api.artifactStore.put('team', 'ours/main.log', 'stored');
  api.store.put(aRun('waiting'));
  const run = readWorkflow(aRun('waiting'), {
    kind: RUN_KINDS.connected,
    prefix: '',
    connection,
  });
  const files = new RunFiles(
    api.artifactStore,
    { ...run, bucket: 'team' },
    { ...api.services, timeoutMs: 1000, signal: new AbortController().signal },
  );
  const { evidence } = await files.readEvidence({ nodeId: NODE_IDS.gate });
  gate = aGate({
    deadline: NO_DEADLINE,
    evidenceDigest: computeEvidenceDigest(evidence),
    pipelineDigest: run.pipelineDigest,
  });
  putGates([gate]);
}

beforeEach(async () => {
  api = await startApi({ signer });
  api.store.connections.set('demo', connection);
  await openGate(`3 to destroy with ${SECRET}`);
});
afterEach(() => api.stop());

it('shows the masked values and files, live and from the archive', async () => {
  expect((await get('')).body).toMatchObject({
    connection: { argoUrl: ARGO_URL, logUrl: 'https://logs.example/{pod}' },
    gates: [{ hasQuestions: true }],
  });
  const { body } = await get(GATE);
  const argoUrl = `${ARGO_URL}?nodeId=${NODE_IDS.dom}`;
  expect(body.questions).toMatchObject([{ id: 'go' }]);
  expect(body.context).toMatchObject({
    inputs: [{ name: 'note', value: 'Use ***' }],
    parameters: [
      { name: 'token', value: '***' },
      { name: 'database', value: 'prod' },
    ],
    outputs: [
      {
        step: 'parallel-processing / dom',
        parameters: [
          {
            name: 'result',
            value: expect.stringContaining('has 300000 characters'),
          },
        ],
      },
    ],
    files: [
      { artifact: 'proposal', file: 'plan.txt', text: '3 to destroy with ***' },
      { artifact: 'deleted', problem: expect.stringContaining('garbage') },
      { artifact: 'prefix', argoUrl },
      { artifact: 'server', argoUrl },
      { artifact: 'gcs', argoUrl },
      { artifact: 'optional', problem: "The step didn't write it." },
    ],
    previousSteps: [{ nodeId: NODE_IDS.screenshot }, { nodeId: NODE_IDS.dom }],
  });
  const listed = await get('/attempts/1/artifacts?unpack=false');
  expect(listed.body.items).toHaveLength(6);
  await archive({ state: 'Bypassed' });
  // Only a waiting gate predicts its exit handler.
  expect((await get(GATE)).body.context).toEqual({
    ...body.context,
    suspend: { ...body.context.suspend, next: expect.any(Object) },
  });
  expect(api.artifactStore.reads).toEqual(['team/ours/a.tgz']);
});

it('shows both ends of a long file, masked', async () => {
  await openGate(`Start\n${`Reading ${SECRET}\n`.repeat(30_000)}1 to destroy`);
  const [{ text, problem }] = (await get(GATE)).body.context.files;
  expect([...new Set(text.split('\n'))]).toEqual([
    'Start',
    'Reading ***',
    expect.stringMatching(/^\[Cut here\. \d+ characters are left out\.\]$/),
    '1 to destroy',
  ]);
  expect(problem).toMatch(/Only the start and the end/);
});

it.each([
  ['parameter', () => api.store.put(aRun('waiting', { database: 'test' }))],
  ['bucket', () => api.store.put(aRun('waiting', { bucket: 'theirs' }))],
  ['file', () => api.artifactStore.put('team', 'ours/a.tgz', 'No changes')],
])('shows no content after a change of a %s', async (_, change) => {
  change();
  expect((await get(GATE)).body.context.problem).toMatch(/have changed/);
  expect(api.artifactStore.reads).toEqual([]);
});

it('reports an outage of the store', async () => {
  jest
    .spyOn(api.artifactStore, 'read')
    .mockRejectedValue(new ServiceUnavailableError('S3 is down'));
  expect((await get(GATE)).status).toBe(503);
});

it('shows values only with the permission for artifacts', async () => {
  expect((await get('/attempts/1')).text).toContain('Use ***');
  api.decisions['agentworkload.artifact.read'] = {
    result: AuthorizeResult.DENY,
  };
  await api.forget();
  expect((await get(GATE)).status).toBe(403);
  expect((await get('/attempts/1').expect(200)).text).not.toMatch(
    /"(inputs|outputs|questions)"/,
  );
});

it('reads an archived log only while the config allows it, and a pod only of the same run', async () => {
  await archive({ state: 'Bypassed' });
  expect((await get(LOG)).text).toBe('stored');
  api.store.connections.set('demo', aConnectedNamespace());
  jest
    .spyOn(api.store, 'openPodLog')
    .mockImplementation(async () => Readable.from([Buffer.from('pod')]));
  expect((await get(LOG)).text).toBe('pod');
  api.store.put(aWorkflow('waiting', { metadata: { uid: 'later' } }));
  expect((await get(LOG)).body.error.message).toMatch(/stored its log outside/);
});

it('reads the files and logs of a gcs repository, but not after a move to another service', async () => {
  const run = aRun('succeeded');
  const { nodes = {} } = run.status ?? {};
  const artifactRepository = { gcs: { bucket: 'team' } };
  const artifacts = [
    { name: 'plan', path: '/plan.txt', gcs: { key: 'ours/a.tgz' } },
    { name: 'main-logs', gcs: { key: 'ours/main.log' } },
  ];
  run.status = { ...run.status, artifactRepositoryRef: { artifactRepository } };
  Object.assign(nodes[NODE_IDS.dom] ?? {}, { outputs: { artifacts } });
  const endpoint = 'https://storage.googleapis.com';
  api.store.connections.set('demo', {
    ...connection,
    artifacts: { bucket: 'team', prefix: 'ours/', endpoint },
  });
  await archive({ state: 'Bypassed' }, run);
  expect((await get(LOG)).text).toBe('stored');
  expect((await get('/attempts/1/artifacts')).text).toContain('plan.txt');

  api.store.connections.set('demo', connection);
  expect((await get(LOG)).text).not.toBe('stored');
  expect((await get('/attempts/1/artifacts')).text).toContain(
    'gs://team/ours/a.tgz, which',
  );
});

it('signs an answer that only the archive has, and never as an approval', async () => {
  const selection = JSON.stringify({ answers: { go: 'no' } });
  const vote = aDecision(gate, { selection });
  await archive({
    state: 'Answered',
    decisions: [vote],
    resolution: TEST_SEALS.sealResolution(gate, {
      state: 'Approved',
      by: [vote.by],
      at: vote.at,
      selection,
    }),
  });
  putGates([]);
  expect((await get(GATE)).body.gate.outcome.state).toBe('Answered');
  const record = await readRecord();
  expect(record).toMatchObject({
    outcome: { state: 'Answered', answers: { go: 'no' } },
    evidence: { nodeId: gate.nodeId },
  });
  expect(JSON.stringify(record)).not.toMatch(
    /approved|9999-12|own-store-secret/i,
  );
});

it('signs a bypass that the run confirms, also without its artifacts', async () => {
  putGates([{ ...gate, state: 'Bypassed' }]);
  expect((await get(`${GATE}/attestation`)).status).toBe(409);
  await archive({ state: 'Bypassed', reason: 'Resumed' });
  api.artifactStore.objects.clear();
  expect(await readRecord()).toMatchObject({
    outcome: { state: 'Bypassed', by: [], outsideBackstage: true },
    reported: {
      authors: ['user:default/ada'],
      bypassReason: 'Resumed',
      external: { creator: 'ci' },
      evidenceProblem: expect.stringContaining('only the digest'),
    },
  });
});
