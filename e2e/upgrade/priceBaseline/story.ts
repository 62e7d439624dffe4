import type { People } from '../../Person';
import { PRICING_URL } from '../ExternalServer';
import { completeScheduledRun, requestOf } from '../launch';

const SCHEDULE = 'plans';

export const publishPrices = (people: People): Promise<void> =>
  completeScheduledRun(people, SCHEDULE);

/** Leaves a schedule whose baseline has the plans of a pricing page. Its Workflow has a short life, so call it late. */
export async function watchPlans(people: People): Promise<void> {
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
