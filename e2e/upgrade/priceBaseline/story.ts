import { randomUUID } from 'node:crypto';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { refOf, type People } from '../../Person';
import { PRICING_URL } from '../ExternalServer';
import { isEnded, requestOf } from '../launch';
import { patchConfigMap } from '../pipelines';

const SCHEDULE = 'plans';

/** Selects Run now, approves, and waits for the run to complete. */
export async function publishPrices({ rita, adam }: People): Promise<void> {
  const { generation } = await rita.client.getSchedule(refOf(SCHEDULE));
  const { name } = await rita.client.runSchedule(
    refOf(SCHEDULE),
    { generation },
    { idempotencyKey: randomUUID() },
  );
  await adam.decide(name, { decision: 'approve' });
  const { state, message } = await adam.until(name, isEnded);
  if (state !== 'Completed') throw new Error(`${name} failed: ${message}`);
}

/** Leaves a schedule whose baseline has the plans of a pricing page. Its Workflow has a short life, so call it late. */
export async function watchPlans(
  people: People,
  cluster: EmbeddedApi,
  shop: string,
): Promise<void> {
  await patchConfigMap(cluster, 'agent-workloads-environment', {
    allowed_hosts: [shop, PRICING_URL].map(url => new URL(url).host).join(','),
  });
  await people.rita.client.createSchedule({
    launch: requestOf(SCHEDULE, {
      objective: 'Which plans changed their price?',
      pipeline: { name: 'visual-analysis-template' },
      targetUrls: [PRICING_URL],
      parameters: {
        follow_links: 'false',
        max_captures: '0',
        min_captures: '0',
      },
      approval: { mode: 'Manual' },
    }),
    timing: { schedule: '0 6 29 2 *', timeZone: 'Europe/Berlin' },
  });
  await publishPrices(people);
}
