import type {
  WorkloadDetail,
  WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isWaiting, type Person } from '../Person';
import { describeReleasedForm } from './generatedPipeline/describeReleasedForm';
import { approveUntilEnded } from './launch';
import { UPGRADED_RELEASES } from './product';
import { refreshGroups } from './refreshGroups';
import { startOnRecording, type Product } from './startOnRecording';

const ADAM = [
  'user:default/adam',
  'group:default/approvers',
  'group:default/release-managers',
];
const RECORDINGS = UPGRADED_RELEASES.map(release => `${release}.tar.br`);

async function listHistory({ client }: Person): Promise<WorkloadSummary[]> {
  const { items, nextCursor } = await client.listWorkloads({
    archived: true,
    limit: 100,
  });
  expect(nextCursor).toBeUndefined();
  return items.filter(({ connection }) => !connection);
}

async function readAttempts(
  { client }: Person,
  run: WorkloadSummary,
): Promise<WorkloadDetail[]> {
  const { cluster, namespace, name, uid } = run;
  const ref = { cluster, namespace, name, uid };
  const { attempts } = await client.getWorkload(ref);
  return Promise.all(
    attempts.map(({ attempt }) => client.getWorkload(ref, { attempt })),
  );
}

const involvesAdam = ({ owner, requester, gateHistory }: WorkloadDetail) =>
  [
    owner,
    requester,
    ...gateHistory.flatMap(({ terms, escalatedAt }) =>
      terms.mode === 'Policy'
        ? []
        : [
            ...(terms.approvers ?? []),
            ...((escalatedAt && terms.escalateTo) || []),
          ],
    ),
  ].some(ref => ADAM.includes(ref ?? ''));

/** Petra is an administrator, and Rita's team owns the sample environment. Adam has no role there but that of an approver. */
export function describeRoles(): void {
  describe.each(RECORDINGS)(
    'the data of %s, without any upgrade step',
    file => {
      let product: Product;
      beforeAll(async () => {
        product = await startOnRecording(file, { takesUpgradeSteps: false });
        await refreshGroups(product.people);
      });
      afterAll(() => product?.stop());

      it("shows an approver exactly the environments' stored runs at whose gates he was asked", async () => {
        const { adam, petra } = product.people;
        const expected = [];
        for (const run of await listHistory(petra))
          if ((await readAttempts(petra, run)).some(involvesAdam))
            expected.push(run.uid);
        const shown = await listHistory(adam);
        expect(expected).not.toEqual([]);
        expect(shown.map(({ uid }) => uid)).toEqual(expected);
        for (const run of shown)
          expect(await readAttempts(adam, run)).not.toEqual([]);
      });

      it('lets him approve a gate that was waiting', async () => {
        const { adam } = product.people;
        await adam.until('escalated', isWaiting);
        const selection = {
          excluded: ['T-1', 'T-2', 'T-3', 'T-4'],
          answers: { voucher: false },
        };
        const { state, message } = await approveUntilEnded(
          adam,
          'escalated',
          selection,
        );
        expect(state, message).toBe('Completed');
      });

      describeReleasedForm(file, () => product.people);
    },
  );
}
