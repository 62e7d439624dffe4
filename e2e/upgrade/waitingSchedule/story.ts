import { setTimeout as sleep } from 'node:timers/promises';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { isWaiting, refOf, type People } from '../../Person';
import { requestOf } from '../launch';
import { createRefundsPipeline } from '../pipelines';

const PIPELINE = 'scheduled-refunds';
export const SCHEDULE = 'once-a-year';
/** At least half a minute remains after the seconds are cut off. */
const LEAD_MS = 90_000;

/** Leaves a schedule of Rita's whose time has come once. The run that it launched waits at its gate. */
export async function awaitScheduledRun(
  { rita, petra }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await createRefundsPipeline(petra, cluster, PIPELINE);
  const at = new Date(Date.now() + LEAD_MS);
  const time = `${at.getUTCMinutes()} ${at.getUTCHours()}`;
  await rita.client.createSchedule({
    launch: requestOf(SCHEDULE, {
      pipeline: { name: PIPELINE },
      approval: { onTimeout: 'Hold' },
    }),
    timing: {
      schedule: `${time} ${at.getUTCDate()} ${at.getUTCMonth() + 1} *`,
      timeZone: 'Etc/UTC',
      concurrencyPolicy: 'Forbid',
    },
  });
  for (;;) {
    const { lastRun, problem } = await rita.client.getSchedule(refOf(SCHEDULE));
    if (problem) throw new Error(`${SCHEDULE} can't launch: ${problem}`);
    if (lastRun) {
      await rita.until(lastRun.name, isWaiting);
      return;
    }
    await sleep(2_000);
  }
}
