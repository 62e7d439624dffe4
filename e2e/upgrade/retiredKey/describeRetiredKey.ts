import { describe, expect, it } from 'vitest';
import { refOf, type People } from '../../Person';
import { isEnded } from '../launch';
import { readLog } from '../readLog';
import { readSignedRecord } from '../readSignedRecord';
import { OLD_KEY, SELECTION } from './story';

const ADAM = 'user:default/adam';
const PETRA = 'user:default/petra';
const RUN = refOf(OLD_KEY);

export function describeRetiredKey(getPeople: () => People): void {
  describe.concurrent('what a retired key has sealed', () => {
    it('still verifies, so a decided gate has its signed record', async () => {
      expect(await readSignedRecord(getPeople().adam, RUN, 1)).toMatchObject({
        gate: { terms: { requester: 'user:default/rita' } },
        outcome: { state: 'Rejected', by: [ADAM], comment: 'Look again' },
      });
    });

    it('is named by Setup, and its approval counts with one under the new key', async () => {
      const { petra } = getPeople();
      const { sections } = await petra.client.getSetup();
      expect(sections.flatMap(({ lines }) => lines)).toContainEqual(
        expect.objectContaining({
          what: 'A retired integrity key is still needed',
          reason: expect.stringContaining(OLD_KEY),
        }),
      );

      await petra.decide(RUN, { decision: 'approve', selection: SELECTION });

      const { state, message } = await petra.until(RUN, isEnded);
      expect(state, message).toBe('Completed');
      expect(await readSignedRecord(petra, RUN, 2)).toMatchObject({
        outcome: { state: 'Approved', by: [ADAM, PETRA] },
      });
      const log = await readLog(petra, RUN, 'pay', 2);
      expect(log.match(/^Paid .*/gm)).toEqual([
        'Paid 20 EUR and a voucher to Noor for T-1',
      ]);
    });
  });
}
