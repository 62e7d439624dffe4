import type { People } from '../../Person';
import { SITE_URL } from '../ExternalServer';
import { completeScheduledRun, requestOf } from '../launch';

export const WHOLE_SITE = 'whole-site';
/** By schedule. The site has three pages, so the second baseline is that of an incomplete crawl. */
const MAX_PAGES = { [WHOLE_SITE]: '10', 'part-of-site': '2' };

/** Leaves two schedules whose baselines have page texts. Their Workflows have a short life, so call it late. */
export async function watchTexts(people: People): Promise<void> {
  for (const [name, maxPages] of Object.entries(MAX_PAGES)) {
    await people.rita.client.createSchedule({
      launch: requestOf(name, {
        objective: 'What changed at Routely?',
        pipeline: { name: 'visual-analysis-template' },
        targetUrls: [SITE_URL],
        parameters: {
          analyze_site: 'true',
          max_pages: maxPages,
          // Screenshots are large.
          max_captures: '0',
          min_captures: '0',
        },
        approval: { mode: 'Manual' },
      }),
      timing: { schedule: '0 6 29 2 *', timeZone: 'Europe/Berlin' },
    });
    await completeScheduledRun(people, name);
  }
}
