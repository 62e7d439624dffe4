import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { describe, expect, it } from 'vitest';
import { CONNECTED_ARGO, findOutsideRun } from '../connectedRuns/story';
import { readLog } from '../readLog';
import { readSignedRecord } from '../readSignedRecord';
import type { Product } from '../startOnRecording';
import { FAILED_LAUNCH, FAILED_OUTSIDE } from './story';

const ADAM = 'user:default/adam';
const PETRA = 'user:default/petra';

export function describeFailedRuns(getProduct: () => Product): void {
  async function expectWhole(
    run: WorkloadRef,
    { version, by }: { version: string; by: string[] },
  ): Promise<void> {
    const { people, cluster } = getProduct();
    const { adam } = people;
    const workload = await adam.client.getWorkload(run);
    expect(workload).toMatchObject({
      phase: 'Failed',
      message: expect.stringContaining('upload'),
      archived: false,
      gateHistory: [{ state: 'Approved', outcome: { by } }],
    });
    const { nodes } = await adam.client.getAttempt(run, 1);
    const pods = nodes.filter(({ type }) => type === 'Pod');
    expect(
      Object.fromEntries(pods.map(pod => [pod.displayName, pod.phase])),
    ).toEqual({ build: 'Succeeded', sign: 'Succeeded', upload: 'Failed' });
    expect(await readLog(adam, run, 'upload')).toContain(
      `The registry answered 503 for orders ${version}`,
    );
    expect(await readSignedRecord(adam, run)).toMatchObject({
      outcome: { state: 'Approved', by },
    });
    const workflows = await cluster.get<{ items: object[] }>(
      `${CONNECTED_ARGO}/workflows`,
    );
    expect(workflows?.items).toContainEqual(
      expect.objectContaining({
        metadata: expect.objectContaining({
          uid: workload.gateHistory[0]?.workflowUid,
        }),
        status: expect.objectContaining({ phase: 'Failed' }),
      }),
    );
  }

  describe.concurrent('a run that failed after its gate', () => {
    it('keeps its approval, steps, log and Workflow if Rita launched it', async () => {
      await expectWhole(FAILED_LAUNCH, { version: '1.1.0', by: [ADAM] });
    });

    it('keeps them if it started outside', async () => {
      const { adam } = getProduct().people;
      const run = await findOutsideRun(adam, FAILED_OUTSIDE);

      await expectWhole(run, { version: '1.2.0', by: [ADAM, PETRA] });
    });
  });
}
