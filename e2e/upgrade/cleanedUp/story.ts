import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import type { People, Person } from '../../Person';
import { approve, requestOf } from '../launch';
import { createRefundsPipeline } from '../pipelines';

export const CLEANED_UP = 'cleaned-up';

/** Only the first call launches a run. */
export const launchOnce = ({ client }: Person) =>
  client.launch(requestOf(CLEANED_UP, { pipeline: { name: CLEANED_UP } }), {
    idempotencyKey: CLEANED_UP,
  });

/** Leaves a completed run that is only in the archive. The cleanup must be on. */
export async function completeUntilRemoved(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  const { rita, petra } = people;
  await createRefundsPipeline(petra, cluster, CLEANED_UP);
  await launchOnce(rita);
  await approve(people, CLEANED_UP);
  await rita.until(CLEANED_UP, ({ archived }) => archived);
}
