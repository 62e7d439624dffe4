import { assert, describe, expect, it } from 'vitest';
import { isWaiting, refOf } from '../../Person';
import { SITE_URL } from '../ExternalServer';
import { runNow } from '../launch';
import type { Product } from '../startOnRecording';
import { WHOLE_SITE } from './story';

export function describeTextBaseline(getProduct: () => Product): void {
  describe.concurrent('a baseline with page texts', () => {
    // The comparison is complete at the gate, so the test saves the time of the later steps.
    it('gives the next run exactly the passage that changed', async () => {
      const { people, server } = getProduct();
      const { client } = people.adam;

      server.supportDays = 'Mondays';
      const workload = refOf(await runNow(people.rita, WHOLE_SITE));

      const { gates } = await people.adam.until(workload, isWaiting);
      const gate = { attempt: 1, nodeId: gates[0]?.nodeId ?? '' };
      const { actions } = await client.getGate(workload, gate);
      expect(actions.map(({ proposed }) => proposed.id)).toEqual([
        'publish-comparison',
        'notify-text-changes',
      ]);
      const files = await client.listArtifacts(workload, 1);
      const facts = files.find(({ artifact }) => artifact === 'facts');
      assert(facts);
      const blob = await client.readArtifact({
        ...facts,
        workload,
        attempt: 1,
      });
      const passage = {
        removed: expect.stringContaining('weekdays'),
        added: expect.stringContaining('Mondays'),
      };
      expect(JSON.parse(await blob.text()).textChanges).toMatchObject({
        unchanged: 2,
        notCompared: [],
        pages: [
          { url: `${SITE_URL}support`, sections: [{ passages: [passage] }] },
        ],
      });
    });
  });
}
