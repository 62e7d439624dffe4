import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { assert, describe, expect, it } from 'vitest';
import { hasEnded, isWaiting, type People } from '../../Person';
import { findOutsideRun } from '../connectedRuns/story';
import { readLog } from '../readLog';
import type { Product } from '../startOnRecording';
import {
  DATA,
  FAILING_JOB,
  FAILING_RUN,
  fixJob,
  GATED_JOB,
  listJobNotifications,
  REPAIRED_JOB,
  runJobOnce,
} from './story';

const ADAM = 'user:default/adam';
const PETRA = 'user:default/petra';

async function readJobState(
  { petra }: People,
  job: string,
): Promise<string | undefined> {
  const { items } = await petra.client.listJobs(DATA);
  return items.find(({ name }) => name === job)?.state;
}

async function findRepair(
  { petra }: People,
  operation: string,
): Promise<WorkloadRef> {
  const { items } = await petra.client.listWorkloads({
    ...DATA,
    cronWorkflow: GATED_JOB,
  });
  const runs = await Promise.all(
    items.map(({ name }) => petra.client.getWorkload({ ...DATA, name })),
  );
  const [run, ...others] = runs.filter(
    ({ external }) => external?.repair?.operation === operation,
  );
  assert(run, `No run was started by ${operation}.`);
  expect(others).toEqual([]);
  return { ...DATA, name: run.name };
}

export function describeRepairedJobs(getProduct: () => Product): void {
  describe.concurrent("an operator's repair", () => {
    it("that failed leaves the job failing, with its owner's notification, until another Retry succeeds", async context => {
      const { people, cluster } = getProduct();
      const { petra } = people;
      const run = await findOutsideRun(petra, FAILING_RUN, DATA);
      expect(await readJobState(people, FAILING_JOB)).toBe('Failing');
      expect(await listJobNotifications(petra, FAILING_JOB)).toMatchObject([
        { payload: { title: `Failing: ${FAILING_JOB} in ${DATA.namespace}` } },
      ]);
      expect(await readLog(petra, run, 'connect', 2)).toContain(
        'Database: missing',
      );

      await fixJob(cluster, FAILING_JOB);
      await petra.client.retryRun(run, { attempt: 2 });

      const { state, message } = await petra.until(
        run,
        now => now.attempt === 3 && hasEnded(now),
      );
      expect(state, message).toBe('Completed');
      await context.expect
        .poll(() => readJobState(people, FAILING_JOB), { timeout: 60_000 })
        .toBe('Healthy');
    });

    it('that succeeded keeps the job healthy, and a repeated request starts no second run', async () => {
      const { people } = getProduct();
      const { petra } = people;
      expect(await readJobState(people, REPAIRED_JOB)).toBe('Healthy');

      const run = await runJobOnce(petra, REPAIRED_JOB);

      const { items } = await petra.client.listWorkloads({
        ...DATA,
        cronWorkflow: REPAIRED_JOB,
      });
      expect(items).toMatchObject([
        { name: run.name, state: 'Completed' },
        { state: 'Failed' },
      ]);
      expect(await petra.client.getWorkload(run)).toMatchObject({
        external: { repair: { operation: 'RunNow', by: PETRA } },
      });
      expect(await readLog(petra, run, 'copy')).toContain('Copied');
    });

    it.each<[string, number]>([
      ['RunNow', 1],
      ['RunAgain', 1],
      ['Retry', 2],
    ])(
      'with %s waits for somebody other than the operator, and then completes',
      async (operation, attempt) => {
        const { people } = getProduct();
        const { petra, adam } = people;
        const run = await findRepair(people, operation);
        expect(await petra.until(run, isWaiting)).toMatchObject({
          attempt,
          external: { repair: { by: PETRA } },
        });
        await expect(
          petra.decide(run, { decision: 'approve' }),
        ).rejects.toThrow("You can't approve a run whose values you chose");

        await adam.decide(run, { decision: 'approve' });

        const { state, message, gateHistory } = await petra.until(
          run,
          hasEnded,
        );
        expect(state, message).toBe('Completed');
        expect(gateHistory).toMatchObject([
          { state: 'Approved', outcome: { by: [ADAM] } },
        ]);
        expect(await readLog(petra, run, 'copy', attempt)).toContain('Copied');
      },
    );
  });
}
