import { describe, expect, it } from 'vitest';
import type { People } from '../../Person';
import { CONNECTED, findOutsideRun } from '../connectedRuns/story';
import { readLog } from '../readLog';
import { CRON_RUN, CRON_WORKFLOW } from './story';

export function describeCronRun(getPeople: () => People): void {
  describe.concurrent('a failed cron run', () => {
    it('is listed once under its CronWorkflow, and keeps its log', async () => {
      const { adam } = getPeople();
      const { items } = await adam.client.listWorkloads({
        ...CONNECTED,
        cronWorkflow: CRON_WORKFLOW,
      });
      expect(items).toMatchObject([
        { state: 'Failed', external: { workflowName: CRON_RUN } },
      ]);
      const run = await findOutsideRun(adam, CRON_RUN);
      expect(await readLog(adam, run, 'dump')).toContain('The disk is full');
    });
  });
}
