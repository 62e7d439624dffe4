import type { PolicyServices } from './services';

/** Sends unless this occasion is the last one that was sent under the key. */
export async function sendOnce(
  { db }: Pick<PolicyServices, 'db'>,
  key: string,
  occasion: string,
  send: () => Promise<void>,
): Promise<void> {
  const row = { pipeline: key, week: occasion };
  if (await db('rule_digests').where(row).first()) return;
  await send();
  await db('rule_digests').insert(row).onConflict('pipeline').merge();
}
