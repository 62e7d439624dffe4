import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { isWaiting, type People } from '../../Person';
import { answers, launch } from '../launch';
import { createRefundsPipeline } from '../pipelines';

/** The name of the workload, and of its pipeline. */
export const OLD_KEY = 'old-key';
export const SELECTION = { excluded: ['T-2', 'T-4', 'T-5'], answers };

/** Leaves a run whose first attempt Adam sent back, and whose second has one of two approvals. Call it before the key is rotated. */
export async function sealWithOldKey(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  const { adam, petra } = people;
  await createRefundsPipeline(petra, cluster, OLD_KEY);
  await launch(people, OLD_KEY, {
    pipeline: { name: OLD_KEY },
    approval: {
      approvers: ['group:default/approvers', 'group:default/platform'],
      requiredApprovals: 2,
      onTimeout: 'Hold',
    },
  });
  await adam.decide(OLD_KEY, { decision: 'sendBack', comment: 'Look again' });
  await adam.until(OLD_KEY, run => run.attempt === 2 && isWaiting(run));
  await adam.decide(OLD_KEY, { decision: 'approve', selection: SELECTION });
  await adam.until(OLD_KEY, ({ gateHistory }) =>
    gateHistory.some(({ decisions }) => decisions.length > 0),
  );
}
