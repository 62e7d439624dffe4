import { describe, expect, it } from 'vitest';
import type { People } from '../../Person';
import { FIRST_EXAMPLE, JOBS, JOBS_OWNER, runExample } from './story';

export function describeArgoNamespace(getPeople: () => People): void {
  describe.concurrent('an Argo namespace', () => {
    it('is still connected for its own owner, keeps its run, and launches another', async () => {
      const { rita } = getPeople();
      const completed = { state: 'Completed', owner: JOBS_OWNER };
      expect(
        await rita.client.getWorkload({ ...JOBS, name: FIRST_EXAMPLE }),
      ).toMatchObject(completed);

      expect(await runExample(rita, 'second-example')).toMatchObject(completed);
    });
  });
}
