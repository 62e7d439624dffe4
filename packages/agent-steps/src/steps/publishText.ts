import type { Baselines } from '../adapters/openBaselines';
import { ACTIONS } from '../analysis/proposeActions';
import type { ScreenshotDigests } from '../model/baseline';
import { SHOT_KINDS } from '../model/captures';
import type { ReportInput } from '../synthesis/ReportInput';
import {
  listWholePages,
  nextTextBaseline,
} from '../textChanges/nextTextBaseline';
import type { WorkFolder } from '../WorkFolder';

/** Makes the run's text and screenshots the baseline, if publishing was approved. Safe to repeat. */
export async function publishText(
  inputs: Pick<ReportInput, 'approval' | 'crawl' | 'facts' | 'captures'>,
  stores: Baselines,
  folder: WorkFolder,
): Promise<{ isSuperseded: boolean }> {
  const { approval, crawl, facts, captures } = inputs;
  const { observedAt, pages, keepsText } = facts;
  if (!keepsText || !observedAt) return { isSuperseded: false };
  const { baselines, isSuperseded } = await stores.text.readBefore(
    observedAt,
    1,
  );
  const isApproved = approval?.actions.some(
    ({ id, kind = id }) => kind === ACTIONS.publish || kind === ACTIONS.report,
  );
  if (!isApproved || isSuperseded) return { isSuperseded };
  const read = new Set(listWholePages(pages).map(({ url }) => url));
  const screenshots = new Map<string, ScreenshotDigests>();
  for (const capture of captures.captures.filter(({ url }) => read.has(url))) {
    for (const kind of SHOT_KINDS) {
      const shot = capture[kind];
      if (!shot) continue;
      const png = await folder.readInputBytes(`screenshots/${shot.file}`);
      screenshots.set(capture.url, {
        ...screenshots.get(capture.url),
        [kind]: await stores.screenshots.write(png),
      });
    }
  }
  await stores.text.write(
    observedAt,
    nextTextBaseline(baselines[0], { crawl, pages, observedAt, screenshots }),
  );
  return { isSuperseded };
}
