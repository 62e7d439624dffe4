import type { Backfill } from '../Backfill';

/** A past time of `aCronWorkflow`. */
export const PAST_TIME = '2026-11-22T06:00:00Z';

/** Ada's backfill of `aCronWorkflow`, before its first time. */
export function aBackfill(namespace = 'demo', id = '0'.repeat(32)): Backfill {
  return {
    id,
    cron: { namespace, name: 'backup', uid: `${namespace}-backup` },
    startedBy: 'user:default/ada',
    createdAt: '2026-11-23T12:00:00.000Z',
    times: [{ time: PAST_TIME, text: PAST_TIME, state: 'NotStarted' }],
  };
}
