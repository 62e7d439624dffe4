import { describe, expect, it } from 'vitest';
import type { People } from '../../Person';
import { approve } from '../launch';
import { SECOND_NOT_LAUNCHED, SECOND_WAITS, untilComponents } from './story';

export function describeBatches(getPeople: () => People): void {
  describe.concurrent('a half-finished batch', () => {
    it.each([
      ['Waiting', SECOND_WAITS],
      ['NotLaunched', SECOND_NOT_LAUNCHED],
    ])('finishes its %s target', async (second, objective) => {
      const people = getPeople();
      const { client } = people.rita;
      const { items } = await client.listBatches({});
      const id = items.find(batch => batch.objective === objective)?.id ?? '';
      const readStates = async () =>
        (await client.getBatch(id)).targets.map(({ state }) => state);
      expect(await readStates()).toEqual(['Done', second]);

      await untilComponents(people.rita);
      const { targets } = await client.controlBatch(id, 'launch');
      await approve(people, targets[1]?.workload ?? '');

      expect(await readStates()).toEqual(['Done', 'Done']);
    });
  });
}
