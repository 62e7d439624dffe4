import request from 'supertest';
import { until } from '../../testUtils/until';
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
  const noteSuccess = jest.spyOn(status, 'noteSuccess');
  const warn = jest.spyOn(services.logger, 'warn');
  putCron({});
  const monitor = createJobMonitor(services, store, status);
  void monitor.start();
  await until(() => noteSuccess.mock.calls.length > 0);
  expect(await read()).toEqual([
    200,
    'job_check.failing =0',
    'jobs NoResult=1',
  ]);

  jest
    .spyOn(services.jobs, 'list')
    .mockRejectedValue(new Error('The database is gone'));
  await clock.jump(60_000);
  await until(() =>
    warn.mock.calls.some(([text]) => text.includes('database is gone')),
  );
  expect((await read())[0]).toBe(200);
  await clock.jump(5 * 60_000);
  expect((await read()).slice(0, 2)).toEqual([503, 'job_check.failing =1']);

  await monitor.stop();
  expect(await read()).toEqual([
    200,
    'job_check.failing =0',
    'jobs NoResult=0',
  ]);
});
