import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  ANNOTATIONS,
  LABELS,
  type AgentWorkloadStatus,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { mockCredentials } from '@backstage/backend-test-utils';
import * as babel from 'prettier/plugins/babel';
import * as estree from 'prettier/plugins/estree';
import { format } from 'prettier/standalone';
import request from 'supertest';
import { computeDigest } from '../../domain/digest';
import { formatResolution } from '../../domain/gate/resolution';
import {
  createWorkloadSeals,
  WorkloadSeals,
} from '../../domain/workload/seals/WorkloadSeals';
import { RegoEngine } from '../../policy/RegoEngine';
import {
  aDecision,
  aGate,
  anEnvironment,
  aSchedule,
  aTemplate,
  aWorkflow,
  TEST_SEALER,
} from '../../../testUtils';
import { anArchivedAttempt } from '../../wiring/__testUtils__/anArchivedAttempt';
import { putLaunched } from '../../wiring/__testUtils__/putWorkloads';
import { startApi } from '../../wiring/__testUtils__/startApi';

/*
 * The tests of the pages and their development mode read these answers. So the pages are tested with what this API
 * really says. With `RECORD=1`, this test writes them again.
 */
const FILE = resolve(
  __dirname,
  '../../../../../agent-workloads/dev/recordedAnswers.json',
);
const NAMESPACE = 'agent-workloads-demo';
const WAITING = 'competitor-analysis';
const DONE = 'harbor-goods-weekly';
const SHOPS = ['alpine-outfitters', 'harbor-goods'].map(
  shop => `http://127.0.0.1:21006/${shop}/`,
);
/** One green pixel. */
const PICTURE = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);
const PROPOSAL = {
  summary: '3 open complaints',
  confidence: 0.91,
  actions: [
    {
      id: 'T-1',
      title: 'Refund 20 EUR to Noor',
      description: 'The parcel came two weeks late.',
      parameters: { customer: 'Noor', amount: 20 },
      confidence: 0.98,
    },
    {
      id: 'T-2',
      title: 'Refund 900 EUR to Kim',
      description: 'The tent leaks.',
      parameters: { customer: 'Kim', amount: 900, lines: [{ sku: 'TENT-3' }] },
      confidence: 0.7,
      destructive: true,
    },
  ],
};
const REPORT = `# Prices of two outdoor shops

| Product | alpine-outfitters | harbor-goods |
| --- | --- | --- |
| Ridge tent | € 219.90 | € 199.90 |

![Screenshot of ${SHOPS[0]}](../screenshot/screenshots/alpine-outfitters-1.png)

![Not ours](https://example.com/tracker.png)
`;

const rego = new RegoEngine({ timeoutMs: 30_000 });
afterAll(() => rego.stop());

/** The order of the fields says nothing. */
const inOrder = (_: string, value: unknown) =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort())
    : value;

/** The run of another workload, with readable ids of its steps. */
function named<T>(value: T, name: string): T {
  const names = {
    competitors: name,
    '"demo"': `"${NAMESPACE}"`,
    '/demo/': `/${NAMESPACE}/`,
    'workload-uid-1': `uid-${name}`,
    'workflow-uid-1': `run-${name}`,
    '1-1001': '1-scraper',
    '1-1002': '1-gate',
    '1-1004': '1-screenshot',
    '1-1005': '1-dom',
    '1-1006': '1-synthesis',
  };
  const text = Object.entries(names).reduce(
    (all, [from, to]) => all.replaceAll(from, to),
    JSON.stringify(value),
  );
  return JSON.parse(text);
}

async function start() {
  const platform = {
    engine: 'built-in',
    evaluate: async () => ({ verdict: 'review' as const, reasons: [] }),
  };
  const api = await startApi({
    settings: { defaultApprovers: ['group:default/approvers'] },
    policy: platform,
    openRegoEngine: () => rego,
  });
  const { store } = api;
  store.namespaces = [NAMESPACE];
  store.templates.receive(aTemplate(), true);
  store.environments.receive(anEnvironment(), true);
  return { ...api, gateEvaluations: api.services.gateEvaluations };
}
type Api = Awaited<ReturnType<typeof start>>;

function addInventory({ store }: Api): void {
  const template = aTemplate();
  const { metadata, spec } = template;
  store.put(
    aTemplate({
      metadata: {
        ...metadata,
        namespace: NAMESPACE,
        annotations: {
          [ANNOTATIONS.title]: 'Visual analysis',
          [ANNOTATIONS.description]: 'Reads shops and compares their prices.',
          [ANNOTATIONS.userParameters]: 'max_pages,propose_cleanup',
        },
      },
      spec: {
        arguments: {
          parameters: [
            ...(spec.arguments?.parameters ?? []),
            {
              name: 'propose_cleanup',
              value: 'false',
              enum: ['false', 'true'],
            },
          ],
        },
      },
    }),
  );
  const environment = anEnvironment();
  store.put({
    ...environment,
    metadata: {
      ...environment.metadata,
      namespace: NAMESPACE,
      annotations: {
        [ANNOTATIONS.title]: 'Market research',
        [ANNOTATIONS.owner]: 'group:default/market-research',
      },
    },
  });
}

/** A workload that ada launched, with its run and the files of its steps. */
function addRun(
  { store, artifactStore }: Api,
  name: string,
  status: Partial<AgentWorkloadStatus>,
): void {
  const spec = {
    objective: 'Compare the prices of both outdoor shops.',
    targetUrls: SHOPS,
    autoApproveThreshold: '0.95',
    approval: { approvers: ['group:default/risk'] },
  };
  const uid = `uid-${name}`;
  const workload = putLaunched(store, name, {
    metadata: { uid, namespace: NAMESPACE },
    spec,
    status: {
      phase: 'Suspended',
      attempt: 1,
      progress: '3/5',
      startedAt: '2026-11-23T12:01:00Z',
      argoWorkflow: {
        name: `${name}-1`,
        namespace: NAMESPACE,
        uid: `run-${name}`,
      },
      ...status,
    },
  });
  const ended = status.phase === 'Completed';
  const run = named(aWorkflow(ended ? 'succeeded' : 'waiting'), name);
  const folder = `runs/${NAMESPACE}/${uid}/${name}/run-${name}`;
  const stored = (step: string, names: string[]) => {
    const node = run.status?.nodes?.[`${name}-1-${step}`];
    const artifacts = names.map(file => {
      const [artifact = file] = file.split('.');
      return { name: artifact, s3: { key: `${folder}/${step}/${file}` } };
    });
    if (node) node.outputs = { ...node.outputs, artifacts };
  };
  stored('screenshot', ['manifest.json', 'screenshots']);
  stored('dom', ['manifest.json', 'facts.json', 'page.html', 'proposal.json']);
  stored('synthesis', ['manifest.json', 'report.md']);
  const { attempt = 1 } = status;
  const seals = createWorkloadSeals(TEST_SEALER, store.clusterUid, workload);
  run.metadata.labels = {
    ...run.metadata.labels,
    [LABELS.attempt]: String(attempt),
  };
  run.metadata.annotations = {
    ...run.metadata.annotations,
    [ANNOTATIONS.terms]: seals.sealStart(attempt, {
      kind: 'environment',
      terms: aGate().terms,
      spec: workload.spec,
    }),
  };
  run.status?.storedWorkflowTemplateSpec?.arguments?.parameters?.push({
    name: 'propose_cleanup',
    value: 'false',
  });
  store.put(run);
  artifactStore.putStep(
    'artifacts',
    `${folder}/screenshot`,
    ['alpine-outfitters-1.png', 'harbor-goods-1.png'].map((file, shop) => ({
      artifact: 'screenshots',
      file,
      path: `screenshots/${file}`,
      contentType: 'image/png',
      title: SHOPS[shop],
      content: PICTURE,
    })),
  );
  const text = (artifact: string, type: string, content: string) => ({
    artifact,
    path: `${artifact}.${type}`,
    contentType: { json: 'application/json', html: 'text/html' }[type] ?? '',
    content,
  });
  artifactStore.putStep('artifacts', `${folder}/dom`, [
    text('facts', 'json', '{"confidence":{"value":0.91}}'),
    text('page', 'html', '<script>alert(1)</script><h1>Alpine Outfitters</h1>'),
    text('proposal', 'json', JSON.stringify(PROPOSAL)),
  ]);
  if (ended)
    artifactStore.putStep('artifacts', `${folder}/synthesis`, [
      { ...text('report', 'md', REPORT), contentType: 'text/markdown' },
    ]);
}

/** The gate of a run, about the proposal. The policy leaves the decision to people. */
function gateOf({ store }: Api, name: string, attempt: number) {
  const scope = {
    clusterUid: store.clusterUid,
    namespace: NAMESPACE,
    workloadUid: `uid-${name}`,
  };
  const gate = aGate({
    scope,
    nodeId: `${name}-1-gate`,
    workflowUid: `run-${name}`,
    attempt,
    proposalDigest: computeDigest(PROPOSAL),
    policy: {
      verdict: 'review',
      engine: 'built-in',
      evaluatedAt: '2026-11-23T12:05:01Z',
      inputDigest: `sha256:${'c'.repeat(64)}`,
      reasons: [
        {
          code: 'below-threshold',
          message: 'The confidence 0.91 is below the threshold 0.95.',
          wouldPass: 'a confidence of 0.95 or more',
        },
      ],
    },
  });
  return { place: scope, gate };
}

/** The gate after grace approved it. */
function approvedGate(api: Api, name: string, attempt: number): WorkloadGate {
  const { place: scope, gate } = gateOf(api, name, attempt);
  const comment = 'Both were in the shop today.';
  const by = ['user:default/grace'];
  const at = '2026-11-23T12:07:30Z';
  const resolution = new WorkloadSeals(TEST_SEALER, scope).sealResolution(
    gate,
    { state: 'Approved', by, comment, at },
  );
  return {
    ...gate,
    state: 'Approved',
    reason: formatResolution(resolution),
    resolvedAt: at,
    resolution,
    decisions: [aDecision(gate, { scope, comment, at })],
  };
}

function addRuns(api: Api): void {
  addRun(api, WAITING, { gates: [gateOf(api, WAITING, 1).gate] });
  addRun(api, DONE, {
    phase: 'Completed',
    progress: '5/5',
    attempt: 2,
    finishedAt: '2026-11-23T12:09:00Z',
    gates: [approvedGate(api, DONE, 2)],
  });
}

async function addPast({
  store,
  history,
  gateEvaluations,
}: Api): Promise<void> {
  await history.upsert({
    ...named(anArchivedAttempt(store), DONE),
    workloadUid: `uid-${DONE}`,
    name: DONE,
    phase: 'Failed',
    nodes: [],
  });
  await gateEvaluations.add(
    store.clusterUid,
    { namespace: NAMESPACE, pipeline: 'visual-analysis-template' },
    {
      workflowUid: `run-${DONE}`,
      nodeId: 'gate',
      openedAt: '2026-11-23T12:04:00Z',
      at: '2026-11-23T12:08:00Z',
      outcome: 'Approved',
      by: ['user:default/grace'],
      byPolicy: false,
      rule: 'below-threshold',
      input: {
        workload: { namespace: NAMESPACE, name: DONE, objective: 'Weekly' },
        gate: { attempt: 2, terms: { approvers: ['group:default/risk'] } },
        actions: [],
      } as unknown as PolicyInput,
      platform: { verdict: 'review', reasons: [] },
    },
  );
}

it('answers as the pages expect', async () => {
  const api = await start();
  addInventory(api);
  addRuns(api);
  await addPast(api);
  api.store.schedules.put(
    aSchedule({
      metadata: { name: 'weekly-prices', namespace: NAMESPACE },
      spec: { schedule: '0 6 * * 1', timeZone: 'Europe/Berlin' },
    }),
  );
  const answers: Record<string, unknown> = {};
  const ask = async (method: 'get' | 'post', path: string, body?: object) => {
    const response = await request(api.server)
      [method](`/api/agent-workloads${path}`)
      .set({
        Authorization: mockCredentials.user.header('user:default/grace'),
        'Idempotency-Key': 'recorded-answers',
      })
      .send(body);
    const { status, type, text } = response;
    expect([path, status, text]).toEqual([path, 200, text]);
    answers[`${method.toUpperCase()} ${path}`] =
      type === 'application/json' && !path.includes('/nodes/')
        ? response.body
        : { type, text: text ?? response.body.toString('base64') };
    return response.body;
  };
  for (const path of [
    '/clusters',
    '/environments',
    '/pipelines',
    '/workloads',
    '/workloads/filters',
    '/pipelines/activity?pipelines=embedded%2Fagent-workloads-demo%2Fvisual-analysis-template',
    '/schedules',
    `/schedules/embedded/${NAMESPACE}/weekly-prices`,
    '/gates/decided',
    '/insights',
  ])
    await ask('get', path);
  for (const [name, attempts] of [
    [WAITING, [1]],
    [DONE, [2, 1]],
  ] as const) {
    const run = `/workloads/embedded/${NAMESPACE}/${name}`;
    await ask('get', run);
    for (const attempt of attempts) {
      const path = `${run}/attempts/${attempt}`;
      await ask('get', path);
      await ask('get', `${path}/events`);
      const { items } = await ask('get', `${path}/artifacts`);
      for (const { nodeId, artifact, file } of items) {
        const query = file ? `?file=${file}` : '';
        const at = `${path}/nodes/${nodeId}/artifacts/${artifact}${query}`;
        if (artifact !== 'proposal') await ask('get', at);
      }
    }
  }
  const first = `/workloads/embedded/${NAMESPACE}/${WAITING}/attempts/1`;
  await ask('get', `${first}/gates/${WAITING}-1-gate`);
  const policy = `/pipelines/embedded/${NAMESPACE}/visual-analysis-template/policy`;
  await ask('get', policy);
  await ask('post', `${policy}/trials`, {
    text: 'package agent_workloads.gate\n\ndefault decision := {"verdict": "review"}\n',
    tests: '',
  });
  await ask('post', '/workloads?dryRun=true', {
    cluster: 'embedded',
    namespace: NAMESPACE,
    name: 'prices',
    objective: 'Compare the prices.',
    pipeline: { name: 'visual-analysis-template' },
    fallbackGateSeconds: 259_200,
  });
  await api.stop();
  const text = await format(JSON.stringify(answers, inOrder), {
    parser: 'json',
    plugins: [babel, estree],
  });
  if (process.env.RECORD) writeFileSync(FILE, text);
  expect(readFileSync(FILE, 'utf8')).toBe(text);
});
