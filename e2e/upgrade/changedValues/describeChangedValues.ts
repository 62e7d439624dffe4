import { describe, expect, it } from 'vitest';
import type { People } from '../../Person';
import { readLog } from '../readLog';
import { CHANGED, FIRST_VERSION, SECOND_VERSION } from './story';

export function describeChangedValues(getPeople: () => People): void {
  describe.concurrent('a job that was run again with other values', () => {
    it.each([
      [1, FIRST_VERSION],
      [2, SECOND_VERSION],
    ])('opens attempt %i with the version %s', async (attempt, version) => {
      const { adam } = getPeople();
      expect(await adam.client.getWorkload(CHANGED, { attempt })).toMatchObject(
        {
          attempt,
          state: 'Completed',
          spec: { orchestration: { parameters: { version } } },
        },
      );
      expect(await readLog(adam, CHANGED, 'install', attempt)).toContain(
        `Installed ${version}`,
      );
    });

    it('is found in History by the value of its first attempt', async () => {
      const { items } = await getPeople().adam.client.listWorkloads({
        archived: true,
        q: FIRST_VERSION,
      });
      expect(items).toMatchObject([
        { name: CHANGED.name, attempt: 2, matchedAttempt: { attempt: 1 } },
      ]);
    });
  });
}
