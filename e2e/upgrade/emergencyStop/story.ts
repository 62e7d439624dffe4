import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { runRefunds } from '../../browser/refunds';
import { isWaiting, refOf, type People, type Person } from '../../Person';
import { launch } from '../launch';
import { createRefundsPipeline } from '../pipelines';

export const STOPPED_PIPELINE = 'halted';
export const WAITING = 'waits-under-stop';
export const APPLIED = 'applied-under-stop';

/** Stops one pipeline. One of its runs waits at its gate, and one is applied with kubectl afterwards. */
export async function stopPipeline(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  const { petra } = people;
  await createRefundsPipeline(petra, cluster, STOPPED_PIPELINE);
  await launch(people, WAITING, { pipeline: { name: STOPPED_PIPELINE } });
  await petra.until(WAITING, isWaiting);
  const { name: pipeline, ...environment } = refOf(STOPPED_PIPELINE);
  await petra.client.createEmergencyStop({
    scope: { ...environment, pipeline },
    reason: 'It pays twice',
  });
  await runRefunds(STOPPED_PIPELINE, {}, { name: APPLIED, cluster });
}

export async function releaseStop(
  { client }: Person,
  pipeline: string,
): Promise<void> {
  const { items } = await client.listEmergencyStops();
  const stop = items.find(({ scope }) => scope.pipeline === pipeline);
  if (!stop) throw new Error(`${pipeline} has no emergency stop.`);
  await client.releaseEmergencyStop(stop.id);
}
