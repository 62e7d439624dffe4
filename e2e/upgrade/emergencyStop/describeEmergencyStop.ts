import { describe, expect, it } from 'vitest';
import { refOf, type People } from '../../Person';
import { approve, launch } from '../launch';
import { APPLIED, releaseStop, STOPPED_PIPELINE, WAITING } from './story';

export function describeEmergencyStop(getPeople: () => People): void {
  describe.concurrent('an emergency stop', () => {
    it('holds until Petra releases it, and then only the waiting run goes on', async () => {
      const people = getPeople();
      const { client } = people.petra;
      const refusal = { message: expect.stringContaining('It pays twice') };
      const pipeline = { name: STOPPED_PIPELINE };
      await expect(
        launch(people, 'refused', { pipeline }),
      ).rejects.toMatchObject(refusal);
      await expect(approve(people, WAITING)).rejects.toMatchObject(refusal);

      await releaseStop(people.petra, STOPPED_PIPELINE);

      const { state, message } = await approve(people, WAITING);
      expect(state, message).toBe('Completed');
      expect(await client.getWorkload(refOf(APPLIED))).toMatchObject({
        phase: 'Pending',
        standing: 'Stopped',
      });
    });
  });
}
