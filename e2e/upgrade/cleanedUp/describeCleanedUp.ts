import { describe, expect, it } from 'vitest';
import { refOf } from '../../Person';
import { readLog } from '../readLog';
import { readSignedRecord } from '../readSignedRecord';
import type { Product } from '../startOnRecording';
import { CLEANED_UP, launchOnce } from './story';

const RUN = refOf(CLEANED_UP);

export function describeCleanedUp(getProduct: () => Product): void {
  describe.concurrent('a workload that the cleanup removed', () => {
    it('is read from the archive, with its gate, log and signed record', async () => {
      const { adam } = getProduct().people;
      const outcome = { state: 'Approved', by: ['user:default/adam'] };

      expect(await adam.client.getWorkload(RUN)).toMatchObject({
        archived: true,
        state: 'Completed',
        gateHistory: [{ outcome, decisions: [{ comment: 'Fine' }] }],
      });
      expect(await readLog(adam, RUN, 'pay')).toContain(
        'Paid 20 EUR and a voucher to Noor for T-1',
      );
      expect(await readSignedRecord(adam, RUN)).toMatchObject({ outcome });
    });

    it("doesn't run again if its launch is repeated", async () => {
      const { people, cluster } = getProduct();
      const { uid } = await people.rita.client.getWorkload(RUN);

      expect(await launchOnce(people.rita)).toMatchObject({ uid });

      expect(
        await cluster.get(
          `/apis/agent-workloads.io/v1alpha1/namespaces/${RUN.namespace}/agentworkloads/${RUN.name}`,
        ),
      ).toBeUndefined();
    });
  });
}
