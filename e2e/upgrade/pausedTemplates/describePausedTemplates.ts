import { describe, expect, it } from 'vitest';
import { refOf, type People } from '../../Person';
import { submitRequest, waitForApproval } from '../requests';

export function describePausedTemplates(getPeople: () => People): void {
  describe.concurrent('a paused template', () => {
    it('runs after Continue, and the failed action before it is not repeated', async () => {
      const { adam, rita } = getPeople();
      const id = await submitRequest(rita, 'paused');
      const { actions: before } = await rita.client.getApproval(id);
      expect(before.map(({ result }) => result?.state)).toEqual([
        'failed',
        'waiting',
      ]);

      const { gateHistory } = await adam.client.getWorkload(refOf(id));
      await adam.client.continueActions(
        refOf(id),
        gateHistory[0]?.nodeId ?? '',
      );

      const { actions } = await waitForApproval(
        rita,
        id,
        approval => approval.isEnded,
      );
      expect(actions.map(({ result }) => result)).toMatchObject([
        { state: 'failed', task: before[0]?.result?.task },
        { state: 'done', by: 'user:default/adam' },
      ]);
    });
  });
}
