import { assert, describe, expect, it } from 'vitest';
import { isWaiting, refOf, type People } from '../../Person';
import { approve } from '../launch';
import { readLog } from '../readLog';
import { SCHEDULE } from './story';

export function describeWaitingSchedule(getPeople: () => People): void {
  describe.concurrent('a schedule whose run waits at its gate', () => {
    it("doesn't launch that time again, and counts the run until it has completed", async context => {
      const people = getPeople();
      const { rita } = people;
      const readSchedule = () => rita.client.getSchedule(refOf(SCHEDULE));
      const { lastRun, running, problem } = await readSchedule();
      assert(lastRun);
      expect({ running, problem }).toEqual({ running: 1, problem: undefined });
      const { gateHistory } = await rita.until(lastRun.name, isWaiting);
      expect(gateHistory).toMatchObject([
        {
          terms: { requester: 'user:default/rita' },
          viewer: { mayDecide: false },
        },
      ]);

      const { state, message } = await approve(people, lastRun.name);

      expect(state, message).toBe('Completed');
      expect(await readLog(rita, refOf(lastRun.name), 'pay')).toContain(
        'Paid 20 EUR and a voucher to Noor for T-1',
      );
      await context.expect
        .poll(readSchedule, { timeout: 60_000 })
        .toMatchObject({
          running: 0,
          lastRun: { name: lastRun.name, state: 'Completed' },
        });
      const { items } = await rita.client.listWorkloads({ q: SCHEDULE });
      expect(items.map(({ name }) => name)).toEqual([lastRun.name]);
    });
  });
}
