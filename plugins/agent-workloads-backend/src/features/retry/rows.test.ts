import {
  agentWorkloadArtifactReadPermission,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  agentWorkloadConditions,
  createAgentWorkloadConditionalDecision,
} from '../../core/api/permissions/policyConditions';
import { START_RULE, startJob, stopBackends } from './__testUtils__/startJob';

jest.setTimeout(60_000);
afterEach(stopBackends);

type Job = Awaited<ReturnType<typeof startJob>>;
const DONE = { main: 'Succeeded' } as const;
const HOUR = 3_600_000;
const SECRET = 'hunter2hunter2';

const start = (options: Parameters<typeof startJob>[0] = {}) =>
  startJob({ tasks: ['main'], ...options });

async function runAgain(job: Job, parameters?: object, by?: string) {
  await job.clock.advance(HOUR);
  const { attempt, controls } = (await job.get()).body;
  const { specDigest } = controls;
  const changes = parameters && { parameters };
  await job
    .post('/run-again', { attempt, specDigest, changes }, by)
    .expect(200);
  await job.settle();
  await job.argo(() => {});
}

async function list(job: Job, query: string): Promise<WorkloadSummary[]> {
  return (await job.call('get', `/workloads?${query}`).expect(200)).body.items;
}

const toNames = (runs: Array<{ name: string }>) => runs.map(run => run.name);

it('lists a rollback first everywhere, except in the default order', async () => {
  const job = await start({ env: 'v2.0' });
  await job.run(DONE);
  await job.clock.advance(HOUR);
  await (await job.launch('newer', { env: 'v2.1' })).run(DONE);
  await runAgain(job);
  await job.run(DONE);

  const [rollback] = await list(job, 'sort=-began');
  expect(rollback).toMatchObject({ beganAt: job.status().startedAt });
  for (const archived of [false, true]) {
    const names = async (query: string) =>
      toNames(await list(job, `archived=${archived}&${query}`));
    expect(await names('limit=5')).toEqual(['newer', 'job']);
    expect(await names('sort=began')).toEqual(['newer', 'job']);
    expect(await names(`beganSince=${rollback?.beganAt}`)).toEqual(['job']);
    expect(await names('beganUntil=2026-11-23T13:30:00Z')).toEqual(['newer']);
    const path = `/workloads?archived=${archived}&sort=-began&limit=1`;
    const { items, nextCursor } = (await job.call('get', path)).body;
    expect(toNames(items)).toEqual(['job']);
    expect(await names(`sort=-began&cursor=${nextCursor}`)).toEqual(['newer']);
  }
  const expectCards = async () => {
    const read = async (path: string) =>
      (await job.call('get', path).expect(200)).body.items;
    const [{ lastRuns }] = await read(
      '/pipelines/activity?pipelines=embedded/demo/deploy',
    );
    expect(toNames(lastRuns)).toEqual(['job', 'newer']);
    expect(lastRuns[0].beganAt).toBe(rollback?.beganAt);
    expect(
      toNames(await read('/workloads/by-entity?entityRef=user:default/ada')),
    ).toEqual(['job', 'newer']);
  };
  await expectCards();
  for (const name of ['job', 'newer'])
    job.store.vanish('AgentWorkload', { namespace: 'demo', name });
  await expectCards();
});

it('moves a run to the top when its start gate is approved', async () => {
  const job = await start({ connection: { approvalRules: [START_RULE] } });
  await job.clock.advance(HOUR);
  await job.launch('ungated', { env: 'staging' });
  expect(toNames(await list(job, 'sort=-began'))).toEqual(['ungated', 'job']);
  await job.clock.advance(HOUR);
  await job.decide('approve');
  expect(toNames(await list(job, 'sort=-began'))).toEqual(['job', 'ungated']);
});

describe('a job whose attempts had different values', () => {
  async function changeValues() {
    const parameters = [
      { name: 'env', value: 'staging' },
      { name: 'password', value: '' },
    ];
    const job = await start({ spec: { arguments: { parameters } } });
    await job.run(DONE);
    await runAgain(job, { env: 'qa', region: 'us', password: SECRET }, 'grace');
    await job.run(DONE);
    await runAgain(job, { env: 'preview', region: 'asia' });
    await job.run(DONE);
    return job;
  }

  it.each([false, true])(
    'is found by any one attempt whose values the caller may see, with archived=%s',
    async archived => {
      const job = await changeValues();
      const search = (text: string) =>
        list(job, `archived=${archived}&withParameters=true&q=${text}`);
      const find = async (text: string) =>
        (await search(text)).map(run => run.matchedAttempt?.attempt ?? 'last');
      expect(await find('deploy+production')).toEqual([1]);
      expect(await find('preview')).toEqual(['last']);
      expect(await find('deploy')).toEqual(['last']);
      expect(await find('production+qa')).toEqual([]);
      expect(await find(SECRET)).toEqual([]);
      expect((await search('qa'))[0]).toMatchObject({
        attempt: 3,
        matchedAttempt: {
          attempt: 2,
          parameters: [
            { name: 'env', value: 'qa' },
            { name: 'password', value: '***' },
            { name: 'region', value: 'us' },
          ],
        },
      });

      job.decisions[agentWorkloadArtifactReadPermission.name] =
        createAgentWorkloadConditionalDecision(
          agentWorkloadArtifactReadPermission,
          agentWorkloadConditions.isRequester({ users: ['user:default/ada'] }),
        );
      await job.forget();
      expect(await find('production')).toEqual([1]);
      expect(await find('qa')).toEqual([]);
    },
  );

  it("offers an attempt's values for a launch, and names each that would silently become a default", async () => {
    const job = await changeValues();
    const copy = async (attempt: number) =>
      (await job.get(`/attempts/${attempt}`)).body.copy;
    expect(await copy(2)).toEqual({
      parameters: { env: 'qa', region: 'us' },
      omitted: [{ name: 'password', reason: 'Masked' }],
    });

    const parameters = [
      { name: 'env', value: 'staging' },
      { name: 'password', value: '' },
      { name: 'region', value: 'changed-default' },
      { name: 'added', value: 'yes' },
    ];
    const { template } = job;
    job.store.put({
      ...template,
      spec: { ...template.spec, arguments: { parameters } },
    });
    expect(await copy(1)).toEqual({
      parameters: { env: 'production', region: 'eu' },
      omitted: [{ name: 'added', reason: 'NotRecorded' }],
    });

    job.decisions[agentWorkloadArtifactReadPermission.name] = {
      result: AuthorizeResult.DENY,
    };
    await job.forget();
    expect(await copy(3)).toEqual({
      parameters: {},
      omitted: ['env', 'password', 'region', 'added'].map(name => ({
        name,
        reason: 'Hidden',
      })),
    });
  });
});
