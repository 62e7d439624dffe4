import {
  ANNOTATIONS,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import { PLATFORM_MANAGER } from '../../../core/domain/fieldManagers';
import { readBudget } from '../../../core/domain/pipeline/budget';
import { findRuleOrigin } from '../../../core/domain/rules/origins';
import { RegoEngine } from '../../../core/policy/RegoEngine';
import { putLaunched } from '../../../core/wiring/__testUtils__/putWorkloads';
import { startApi } from '../../../core/wiring/__testUtils__/startApi';
import { aTemplate } from '../../../testUtils';
import { aSchedule } from '../../../testUtils/aSchedule';
import { InMemoryObjects, refusal } from '../__testUtils__/InMemoryObjects';
import { describeInheritance } from './pipelineDependents';
import { startPipeline } from '../../../core/wiring/__testUtils__/startPipeline';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';

const BASE = '/api/agent-workloads';
const NAME = 'visual-analysis-template';
const PATH = `${BASE}/pipelines/embedded/demo/${NAME}`;
const KEY = { namespace: 'demo', pipeline: NAME };
const LABEL = { [LABELS.pipeline]: 'true' };
const DENIAL =
  'package agent_workloads.gate\n\ndecision := {"verdict": "deny"}\n';
const POLICY = `${DENIAL}\npass_alone["small"] := {"until": "2030-01-01", "actions": []}\n`;

let api: Awaited<ReturnType<typeof startApi>>;
let objects: InMemoryObjects;

const aManifest = (metadata: object = {}) => ({
  ...aTemplate(),
  metadata: { namespace: 'demo', name: NAME, labels: LABEL, ...metadata },
});
const withBudget = (budget: object) => ({
  annotations: { [ANNOTATIONS.budget]: JSON.stringify(budget) },
});
const remove = (query: object = {}) =>
  request(api.server).delete(PATH).query(query);
const getTemplate = () => objects.get('WorkflowTemplate', NAME, 'demo');

async function apply(metadata?: object, options?: object): Promise<void> {
  const { body } = await request(api.server)
    .post(`${BASE}/clusters/embedded/manifests/apply`)
    .send({ manifests: [aManifest(metadata)], ...options });
  expect(body).toMatchObject({ complete: true });
}

async function savePolicy(): Promise<void> {
  const { version } = (await request(api.server).get(`${PATH}/policy`)).body;
  await request(api.server)
    .put(`${PATH}/policy`)
    .send({ text: POLICY, tests: '', version })
    .expect(200);
}

async function isRuleActive(): Promise<boolean> {
  const last = await api.services.policyChanges.getLatest(
    api.store.clusterUid,
    KEY,
  );
  return findRuleOrigin(last, POLICY, 'small') !== undefined;
}

const rego = new RegoEngine({ timeoutMs: 30_000 });
afterAll(() => rego.stop());
beforeEach(async () => {
  objects = new InMemoryObjects();
  objects.put({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: 'demo', labels: { [LABELS.environment]: 'true' } },
  });
  objects.put(aManifest());
  api = await startApi({
    openRegoEngine: () => rego,
    provisioning: { objects, namespaces: ['demo'] },
  });
  await api.store.schedules.create(aSchedule());
});
afterEach(() => api.stop());

it('lists what the caller may read, and refuses while a run is unfinished', async () => {
  putLaunched(api.store, 'busy');
  expect((await remove({ dryRun: true })).body).toMatchObject({
    state: 'Planned',
    runs: {
      items: [{ name: 'busy', objective: expect.stringMatching(/\w/) }],
      hasMore: false,
    },
    schedules: { items: [{ name: 'nightly' }] },
  });
  api.decisions['agentworkload.read'] = { result: AuthorizeResult.DENY };
  await api.forget();
  const hidden = { items: [], hasMore: true };
  expect((await remove({ dryRun: true })).body).toMatchObject({
    runs: hidden,
    schedules: hidden,
  });
  await remove().expect(409);
  expect(api.failedEvents).toEqual(['pipeline-delete']);
  expect(api.store.schedules.cache.list()).toHaveLength(1);
});

it("doesn't wait for a run that was stopped before it started", async () => {
  putLaunched(api.store, 'stopped', {
    status: {
      phase: 'Pending',
      conditions: [
        {
          type: 'Accepted',
          status: 'False',
          reason: 'Stopped',
          message: 'ada stopped attempt 1 before it started',
          lastTransitionTime: '2026-11-23T12:01:00Z',
        },
      ],
    },
  });
  await remove().expect(200);
  expect(getTemplate()).toBeUndefined();
});

it('refuses templates that something else owns or needs', async () => {
  const refuse = async (metadata: object, query?: object): Promise<string> => {
    objects.put(aManifest(metadata));
    return (await remove(query).expect(409)).body.error.message;
  };
  expect(
    await refuse({ managedFields: [{ manager: 'argocd-controller' }] }),
  ).toContain('managed by argocd-controller');
  expect(
    await refuse({
      managedFields: [{ manager: PLATFORM_MANAGER }],
      labels: { ...LABEL, 'app.kubernetes.io/part-of': 'agent-workloads' },
    }),
  ).toContain('part of its environment');
  expect(await refuse({ labels: {} })).toContain("isn't a pipeline");
  expect(await refuse({}, { uid: 'earlier' })).toContain(
    'Another one has the name',
  );
  const call = {
    name: 'call',
    templateRef: { name: NAME, template: 'scraper' },
  };
  api.store.put(
    aTemplate({
      metadata: { name: 'caller' },
      spec: { templates: [{ name: 'main', steps: [[call]] }] },
    }),
  );
  expect(await refuse({})).toContain('use its steps: caller');
});

it('finishes after a failure, and passes on denials and the budget but no rules', async () => {
  objects.put(aManifest(withBudget({ runUsd: 2, monthUsd: 10 })));
  await savePolicy();
  await api.db('rule_requests').insert(
    [NAME, `${NAME}-2`].map(id => ({
      id,
      at: '2026-11-20T00:00:00Z',
      request: JSON.stringify({ shown: { pipeline: `embedded/demo/${id}` } }),
    })),
  );
  jest
    .spyOn(objects, 'remove')
    .mockRejectedValueOnce(refusal(500, 'etcd is unavailable'));
  await remove().expect(503);
  await remove().expect(200);
  expect((await remove()).body.state).toBe('Removed');
  expect(getTemplate()).toBeUndefined();
  expect(api.store.schedules.cache.list()).toEqual([]);
  expect(await api.db('rule_requests').pluck('id')).toEqual([`${NAME}-2`]);
  expect((await api.store.readPolicies('demo')).files).toEqual({
    [`${NAME}.rego`]: DENIAL,
  });

  await apply(withBudget({ runUsd: 1, monthUsd: 99 }));
  expect(readBudget(getTemplate()).budget).toEqual({ runUsd: 1, monthUsd: 10 });
});

it('keeps rules through a change, but not through pruning or kubectl delete', async () => {
  await savePolicy();
  await apply();
  expect(await isRuleActive()).toBe(true);
  await apply(
    { name: 'other' },
    { prune: { labelSelector: `${LABELS.pipeline}=true` } },
  );
  expect(await isRuleActive()).toBe(false);

  // The state after kubectl delete: active rules without a template.
  await savePolicy();
  expect(await isRuleActive()).toBe(true);
  await apply();
  expect(await isRuleActive()).toBe(false);
});

it('suspects a rename after pruning, but not after Remove', async () => {
  const { services, store, clock } = api;
  const lastOpened = jest.spyOn(services.gateEvaluations, 'getLastOpenedTimes');
  const openGate = () =>
    lastOpened.mockResolvedValue(new Map([[NAME, clock.now().toISOString()]]));
  const findPredecessors = async () =>
    services.orphanedPolicies.findPossiblePredecessors(
      store,
      { namespace: 'demo', pipeline: 'other' },
      await store.readPolicies('demo'),
    );
  await savePolicy();
  openGate();
  await remove().expect(200);
  // The cache doesn't follow the provisioner's objects here.
  jest.spyOn(store.templates, 'get').mockReturnValue(undefined);
  expect(await findPredecessors()).toEqual([]);

  await clock.advance(1000);
  await apply();
  openGate();
  await apply(
    { name: 'other' },
    { prune: { labelSelector: `${LABELS.pipeline}=true` } },
  );
  expect(await findPredecessors()).toEqual([NAME]);
});

it('warns the author of a new pipeline about leftover schedules', async () => {
  jest.spyOn(api.store.templates, 'get').mockReturnValue(undefined);
  expect(
    await describeInheritance(
      api.services,
      api.store,
      {
        namespace: 'demo',
        name: NAME,
      },
      {},
    ),
  ).toEqual([expect.stringContaining('will use this one')]);
});

it('keeps a finished run and its gate readable without the template', async () => {
  const portal = await startPipeline(openTestDatabase());
  const run = portal.launch(
    [
      { name: 'plan', proposes: true },
      { name: 'review', after: ['plan'], gate: true },
    ],
    [{ id: 'a', title: 'Refund' }],
  );
  await portal.settle();
  await run.decide('review');
  await portal.settle();
  const before = await run.dossier('review');
  expect(JSON.stringify(before)).toContain('Refund');
  jest.spyOn(portal.api.store.templates, 'get').mockReturnValue(undefined);
  await portal.settle();
  expect(run.status()?.phase).toBe('Completed');
  expect(await run.dossier('review')).toEqual(before);
  await portal.api.stop();
});
