import { mockCredentials } from '@backstage/backend-test-utils';
import { ForwardedError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import request from 'supertest';
import type { CronWorkflow } from '../../core/domain/argo/cronWorkflow';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { aTemplate } from '../../testUtils';
import { setUpJobs, SPEC } from '../jobs/__testUtils__/setUpJobs';
import { buildSuspenderManager, findSuspender } from './suspender';

jest.setTimeout(60_000);

const RISK = 'group:default/risk';
const API = '/api/agent-workloads';
const CRON = `${API}/cron-workflows/embedded/demo/backup`;

/** Grace and Linus are operators, and Ada is an administrator. */
async function setUp(settings: Partial<Connection> = {}, spec = {}) {
  const jobs = await setUpJobs({ operators: [RISK], ...settings });
  const { store, server } = jobs.api;
  jobs.putCron(spec);
  const as = (user: string) => ({
    Authorization: mockCredentials.user.header(`user:default/${user}`),
  });
  const read = () => store.cronWorkflows.list()[0] as CronWorkflow;
  return {
    ...jobs,
    store,
    read,
    set: (suspend: boolean, user = 'grace') =>
      request(server).put(`${CRON}/suspension`).set(as(user)).send({ suspend }),
    show: async (user = 'grace') =>
      (await request(server).get(CRON).set(as(user)).expect(200)).body,
    stopAll: () =>
      request(server)
        .post(`${API}/emergency-stops`)
        .set(as('ada'))
        .send({ scope: {}, reason: 'Incident' })
        .expect(201),
    /** Writes as another client does. */
    edit(metadata: object, changes = {}) {
      const cron = read();
      store.put({
        ...cron,
        metadata: { ...cron.metadata, ...metadata },
        spec: { ...cron.spec, ...changes },
      } as never);
    },
  };
}

it('suspends and resumes, and names the first operator meanwhile', async () => {
  const { set, show } = await setUp();
  expect((await set(true).expect(200)).body.changed).toBe(true);
  expect((await set(true, 'linus').expect(200)).body.changed).toBe(false);
  expect(await show('ada')).toMatchObject({
    state: 'Suspended',
    suspendedBy: 'user:default/grace',
  });
  expect((await set(false, 'linus').expect(200)).body.changed).toBe(true);
  const { state, suspendedBy } = await show();
  expect([state, suspendedBy]).toEqual(['Active', undefined]);
});

it('names nobody for a suspension that another client made', async () => {
  const { set, show, edit, read } = await setUp();
  await set(true).expect(200);
  const [{ manager: sealed = '' } = {}] = read().metadata.managedFields ?? [];
  for (const metadata of [
    { managedFields: [{ manager: 'kubectl-patch' }] },
    { managedFields: [{ manager: 'user:default/grace' }] },
    { managedFields: [{ manager: sealed.replace('grace', 'linus') }] },
    { managedFields: [{ manager: sealed }], uid: 'a-copy' },
  ]) {
    edit(metadata);
    const { state, suspendedBy } = await show();
    expect([state, suspendedBy]).toEqual(['Suspended', undefined]);
  }
});

it("keeps a long ref out of the field manager, but knows the suspension as Backstage's", async () => {
  const { api, read } = await setUp({}, { suspend: true });
  const place = { sealer: api.services.sealer, clusterUid: 'uid' };
  const cron = read();
  const user = `user:default/${'a'.repeat(63)}`;
  const manager = buildSuspenderManager(place, cron, user);
  expect(manager.length).toBeLessThanOrEqual(128);
  const metadata = { ...cron.metadata, managedFields: [{ manager }] };
  expect(findSuspender(place, { ...cron, metadata })).toEqual({});
});

it('needs an operator with the permission, and a writable connection', async () => {
  const { api, connect, set, show, store } = await setUp();
  expect((await show()).refusals).toEqual({});
  expect((await show('ada')).refusals.suspend).toContain('Only the operators');
  await set(true, 'ada').expect(403);
  api.decisions['agentworkload.create'] = { result: AuthorizeResult.DENY };
  await set(true, 'linus').expect(403);
  connect({ readOnly: true });
  expect((await set(true, 'ada').expect(409)).text).toContain(
    'Use argo cron suspend backup',
  );
  expect(store.writes).not.toContain('setCronSuspension');
});

it('suspends under an emergency stop, but refuses to resume', async () => {
  const { set, stopAll, read } = await setUp();
  await stopAll();
  await set(true).expect(200);
  expect((await set(false).expect(409)).text).toContain('Emergency stop');
  expect(read().spec?.suspend).toBe(true);
});

it("resumes a job behind a start rule only from an operator's suspension", async () => {
  const rule = {
    name: 'production',
    beforeStart: true,
    match: { template: ['deploy'], parameters: {} },
    approvers: [RISK],
    requiredApprovals: 1,
  };
  const { set, show, edit, store } = await setUp(
    { approvalRules: [rule] },
    { workflowSpec: { workflowTemplateRef: { name: 'deploy' } } },
  );
  store.put({ ...aTemplate({ metadata: { name: 'deploy' } }), spec: SPEC });
  await set(true).expect(200);
  await set(false, 'linus').expect(200);
  edit({}, { suspend: true });
  await set(true).expect(200);
  const refusal = /outside Backstage.*rule production applies/;
  expect((await show()).refusals.suspend).toMatch(refusal);
  expect((await set(false).expect(409)).text).toMatch(refusal);
  edit({}, { workflowSpec: SPEC });
  await set(false).expect(200);
});

it('says why it would have no effect, or would fail', async () => {
  const { show, store, putCron } = await setUp();
  putCron({}, { phase: 'Stopped' });
  expect((await show()).refusals.suspend).toContain('stopStrategy');
  store.manifestProblem = 'The roles are older than the backend';
  expect((await show()).refusals.suspend).toBe(store.manifestProblem);
});

it("doesn't answer from an outdated cache", async () => {
  const { set, store } = await setUp();
  const release = store.cronWorkflows.hold();
  await set(true).expect(200);
  expect((await set(false).expect(409)).text).toContain('has just changed');
  release();
  await set(false).expect(200);
});

it('names the commands for a missing role', async () => {
  const { set, store } = await setUp();
  const cause = new Error(
    'User "portal" cannot patch resource "cronworkflows"',
  );
  jest
    .spyOn(store, 'setCronSuspension')
    .mockRejectedValue(new ForwardedError("It isn't allowed", cause));
  expect((await set(true).expect(409)).text).toContain('--connect demo');
});

it('tells the dialog of a GitOps tool, and of a missed time that may start', async () => {
  const { show, edit } = await setUp({}, { startingDeadlineSeconds: 600 });
  const managers = (...names: string[]) => ({
    managedFields: names.map(manager => ({ manager })),
  });
  edit(managers('kubectl-client-side-apply'));
  const { managedBy, startingDeadlineSeconds } = await show();
  expect([managedBy, startingDeadlineSeconds]).toEqual([undefined, 600]);
  edit(managers('workflow-controller', 'argocd-controller'));
  expect((await show()).managedBy).toBe('argocd-controller');
  edit({ annotations: { 'meta.helm.sh/release-name': 'etl' } });
  expect((await show()).managedBy).toBe('the Helm release “etl”');
});
