import request from 'supertest';
import { setUpJobs } from './__testUtils__/setUpJobs';
import { createJobMonitor } from './createJobMonitor';
import { JobCheckStatus } from './JobCheckStatus';

jest.setTimeout(60_000);

it('reports the states, and a check that has failed for five minutes', async () => {
  const { api, putCron } = await setUpJobs();
  const { services, store, clock } = api;
  let collect = (_result: object) => {};
  const status = new JobCheckStatus(store.name, clock, {
    createObservableGauge: (name: string) => name,
    addBatchObservableCallback: (callback: typeof collect) =>
      (collect = callback),
  } as never);
  (services.healthChecks as unknown[]).push(() => !status.isFailing());
  const read = async () => {
    const lines: string[] = [];
    collect({
      observe: (name: string, value: number, { state = '' }) =>
        lines.push(`${name.replace('agent_workloads.', '')} ${state}=${value}`),
    });
    const health = await request(api.server).get('/api/agent-workloads/health');
    return [health.status, ...lines];
  };
  const pass = async (minutes: number) => {
    const calls = list.mock.calls.length;
    await clock.jump(minutes * 60_000);
    while (list.mock.calls.length === calls) await new Promise(setImmediate);
    await new Promise(resolve => setTimeout(resolve, 200));
  };
  putCron({});
  const list = jest.spyOn(services.jobs, 'list');
  const monitor = createJobMonitor(services, store, status);
  void monitor.start();
  await pass(1);
  expect(await read()).toEqual([
    200,
    'job_check.failing =0',
    'jobs NoResult=1',
  ]);

  list.mockRejectedValue(new Error('The database is gone'));
  await pass(1);
  expect((await read())[0]).toBe(200);
  await pass(5);
  expect((await read()).slice(0, 2)).toEqual([503, 'job_check.failing =1']);

  await monitor.stop();
  expect(await read()).toEqual([
    200,
    'job_check.failing =0',
    'jobs NoResult=0',
  ]);
});
