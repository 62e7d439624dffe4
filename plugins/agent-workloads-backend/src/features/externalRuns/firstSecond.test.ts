import type { Workflow } from '../../core/domain/argo/types';
import { setUpJobs } from '../jobs/__testUtils__/setUpJobs';

jest.setTimeout(60_000);

/** A run that started and failed within one second. */
async function failAtOnce() {
  const { api, now, pass, putRun } = await setUpJobs();
  await pass();
  const startedAt = now();
  putRun('a', { phase: 'Failed' });
  await pass(1, 1);
  return {
    store: api.store,
    pass,
    retry: (phase: string) => putRun('a', { phase, status: { startedAt } }),
    startedAt,
    status: () => api.store.workloads.list()[0]?.status,
  };
}

it('follows a retry that has the same start as the failed attempt', async () => {
  const { pass, retry, status } = await failAtOnce();
  expect(status()).toMatchObject({ attempt: 1, phase: 'Failed' });
  retry('Running');
  await pass(1, 1);
  expect(status()).toMatchObject({ attempt: 2, phase: 'Running' });
  retry('Succeeded');
  await pass(1, 1);
  expect(status()).toMatchObject({ attempt: 2, phase: 'Completed' });
});

it.each(['Succeeded', 'Failed'])(
  'records such a retry that has %s unseen',
  async phase => {
    const { pass, retry, status } = await failAtOnce();
    retry(phase);
    await pass(1, 1);
    expect(status()).toMatchObject({ attempt: 2, argoPhase: phase });
  },
);

it("doesn't take a cached version from before the failure for a retry", async () => {
  const { store, pass, startedAt, status } = await failAtOnce();
  const failed = await store.readWorkflow({ namespace: 'demo', name: 'a' });
  const running = { ...failed, status: { phase: 'Running', startedAt } };
  store.externalWorkflows.receive(running as Workflow, false);
  await pass(1, 1);
  expect(status()).toMatchObject({ attempt: 1, phase: 'Failed' });
});
