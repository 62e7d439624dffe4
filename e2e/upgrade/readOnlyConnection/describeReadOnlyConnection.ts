import { describe, expect, it } from 'vitest';
import { findOutsideRun } from '../connectedRuns/story';
import { isEnded } from '../launch';
import { readLog } from '../readLog';
import type { Product } from '../startOnRecording';
import { FAILED, PAUSED, READ_ONLY, READ_ONLY_WORKFLOWS } from './story';

export function describeReadOnlyConnection(getProduct: () => Product): void {
  describe.concurrent('a read-only connection', () => {
    it('keeps a failed run with its log', async () => {
      const { petra } = getProduct().people;
      const run = await findOutsideRun(petra, FAILED, READ_ONLY);

      expect(await petra.client.getWorkload(run)).toMatchObject({
        state: 'Failed',
      });
      expect(await readLog(petra, run, 'report')).toContain(
        'The warehouse is offline',
      );
    });

    it("opens no gate for a paused run, can't stop it, and follows it after `argo resume`", async () => {
      const { people, cluster } = getProduct();
      const { petra } = people;
      const run = await findOutsideRun(petra, PAUSED, READ_ONLY);
      expect(await petra.client.getWorkload(run)).toMatchObject({
        wait: { state: 'Paused' },
        gateHistory: [],
      });
      await expect(
        petra.client.stopRun(run, { attempt: 1, strategy: 'Stop' }),
      ).rejects.toThrow('read-only');

      const { nodes } = await petra.client.getAttempt(run, 1);
      const pause = nodes.find(({ type }) => type === 'Suspend')?.id ?? '';
      await cluster.patch(`${READ_ONLY_WORKFLOWS}/${PAUSED}`, {
        status: { nodes: { [pause]: { phase: 'Succeeded' } } },
      });

      expect(await petra.until(run, isEnded)).toMatchObject({
        state: 'Completed',
        gateHistory: [],
      });
    });
  });
}
