import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describe, expect, it } from 'vitest';
import { isWaiting } from '../../Person';
import { isEnded } from '../launch';
import { readLog } from '../readLog';
import type { Product } from '../startOnRecording';
import { RERUN } from './story';

const ADAM = 'user:default/adam';
const PETRA = 'user:default/petra';
const RECORDED = `adam /agent-workloads/workloads/${RERUN.cluster}/${RERUN.namespace}/${RERUN.name}`;

export function describeWaitingRerun(getProduct: () => Product): void {
  describe.concurrent("a gate that waits after a colleague's Run again", () => {
    it('keeps its terms and its vote, and runs after the second approval', async () => {
      const { people, recorded } = getProduct();
      const { adam } = people;
      const [before] = (recorded.answers[RECORDED] as WorkloadDetail)
        .gateHistory;
      const [gate] = (await adam.until(RERUN, isWaiting)).gateHistory;
      expect(gate).toMatchObject({
        attempt: 2,
        terms: { requester: 'user:default/rita' },
        given: [PETRA],
        evidenceDigest: before?.evidenceDigest,
        decisions: before?.decisions,
      });
      expect(gate?.terms).toEqual(before?.terms);

      await adam.decide(RERUN, { decision: 'approve' });

      const { state, message, gateHistory } = await adam.until(RERUN, isEnded);
      expect(state, message).toBe('Completed');
      expect(gateHistory).toMatchObject([
        { state: 'Approved', outcome: { by: [PETRA, ADAM] } },
      ]);
      expect(await readLog(adam, RERUN, 'install', 2)).toContain(
        'Installed 5.2.0',
      );
    });
  });
}
