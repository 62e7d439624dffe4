import { describe, expect, it } from 'vitest';
import type { People } from '../../Person';
import { releaseStop } from '../emergencyStop/story';
import { HELD_PIPELINE, submitRequest, waitForApproval } from '../requests';

export function describeHeldApproval(getPeople: () => People): void {
  describe.concurrent('a held approval', () => {
    it('can be used only after the emergency stop is released', async () => {
      const { rita, petra } = getPeople();
      const id = await submitRequest(rita, 'held');
      expect(await rita.client.getApproval(id)).toMatchObject({
        state: 'Approved',
        isHeld: true,
        mayProceed: false,
      });

      await releaseStop(petra, HELD_PIPELINE);

      expect(
        await waitForApproval(rita, id, ({ isHeld }) => !isHeld),
      ).toMatchObject({ mayProceed: true, by: ['user:default/adam'] });
    });
  });
}
