import { hasEnded, type People } from '../../Person';
import { ORDERS, PREVIEW } from '../ordersNamespace';

export const CHANGED = { ...ORDERS, name: 'changed-preview' };
/** No other run has either version. */
export const FIRST_VERSION = '4.7.1';
export const SECOND_VERSION = '4.8.2';

/** Leaves a job whose two completed attempts had different values. */
export async function runWithOtherValues({ rita }: People): Promise<void> {
  await rita.client.launch(
    {
      ...CHANGED,
      objective: 'Preview the orders service.',
      pipeline: { name: PREVIEW },
      parameters: { version: FIRST_VERSION },
    },
    { idempotencyKey: CHANGED.name },
  );
  const { controls } = await rita.until(CHANGED, hasEnded);
  await rita.client.runAgain(CHANGED, {
    attempt: 1,
    specDigest: controls?.specDigest ?? '',
    changes: { parameters: { version: SECOND_VERSION } },
  });
  await rita.until(CHANGED, run => run.attempt === 2 && hasEnded(run));
}
