import { count } from '../count';
import { openBrowser } from '../adapters/openBrowser';
import {
  type Capture,
  type CapturesFile,
  isCaptured,
  shortfall,
  type ShotKind,
} from '../model/captures';
import { type Page, pagesFileSchema } from '../model/pages';
import type { ScreenshotOptions } from '../options';
import type { Log, PageBrowser, Shot } from '../ports';
import { describeError, StepError } from '../StepError';
import type { WorkFolder } from '../WorkFolder';
import { shorten } from '../shorten';

const MAX_PNG_BYTES = 8 * 1024 * 1024;

/** Takes screenshots of the most important pages. Lists failed ones with the reason. */
export async function screenshot(
  options: ScreenshotOptions,
  folder: WorkFolder,
  log: Log,
): Promise<void> {
  const { pages } = await folder.readInput('pages.json', pagesFileSchema);
  const chosen = choosePages(pages, options.MAX_CAPTURES);
  const browser = await openBrowser(options, log);
  try {
    const captures = await Promise.all(
      chosen.map((page, index) =>
        capture(page, index, { browser, folder, log }),
      ),
    );
    await finish(captures, options.MIN_CAPTURES, { folder, log });
  } finally {
    await browser.close();
  }
}

/** Target URLs first. Then one page per target URL in turn, in the order of the crawl. */
export function choosePages(pages: readonly Page[], limit: number): Page[] {
  const fetched = pages.filter(({ outcome }) => outcome === 'fetched');
  const bySeed = Map.groupBy(fetched, ({ seed }) => seed);
  const queues = [...bySeed.values()].map(queue =>
    [...queue].sort((a, b) => a.depth - b.depth),
  );
  const chosen: Page[] = [];
  for (let turn = 0; chosen.length < limit; turn += 1) {
    const round = queues.flatMap(queue => queue[turn] ?? []);
    if (round.length === 0) {
      break;
    }
    chosen.push(...round.slice(0, limit - chosen.length));
  }
  return chosen;
}

async function capture(
  page: Page,
  index: number,
  parts: { browser: PageBrowser; folder: WorkFolder; log: Log },
): Promise<Capture> {
  const { browser, folder, log } = parts;
  const base = { url: page.url, seed: page.seed };
  const failed = (message: string): Capture => {
    log.warn('page not captured', { url: page.url, message });
    return { ...base, message: shorten(message, 500) };
  };
  try {
    const result = await browser.capture(page.url);
    if (result.kind === 'failure') return failed(result.message);
    const files = nameScreenshots(index, page.url);
    const kept = async (shot: Shot, kind: ShotKind) => {
      if (shot.png.length > MAX_PNG_BYTES) {
        return undefined;
      }
      const file = files[kind];
      await folder.writeArtifact(
        {
          artifact: 'screenshots',
          file,
          contentType: 'image/png',
          title: `${page.url}${kind === 'fullPage' ? ' (full page)' : ''}`,
        },
        `screenshots/${file}`,
        shot.png,
      );
      return { file, bytes: shot.png.length, cut: shot.cut };
    };
    const progress = `Captured ${page.url}`;
    log.info('page captured', { url: page.url, progress });
    const viewport = await kept(result.viewport, 'viewport');
    const fullPage = await kept(result.fullPage, 'fullPage');
    const message =
      viewport && fullPage
        ? {}
        : {
            message: `A picture was larger than ${MAX_PNG_BYTES} bytes and was left out`,
          };
    return {
      ...base,
      finalUrl: result.finalUrl,
      viewport,
      fullPage,
      ...message,
    };
  } catch (error) {
    return failed(describeError(error));
  }
}

/** `index` is the page's position among the chosen pages. */
export function nameScreenshots(
  index: number,
  url: string,
): Record<ShotKind, string> {
  const { hostname, pathname } = new URL(url);
  const slug = `${hostname}${pathname}`
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 60)
    .replace(/-$/, '');
  const name = `${String(index + 1).padStart(2, '0')}-${slug}`;
  return { viewport: `${name}-viewport.png`, fullPage: `${name}-full.png` };
}

async function finish(
  captures: Capture[],
  minCaptures: number,
  { folder, log }: { folder: WorkFolder; log: Log },
): Promise<void> {
  const problem = shortfall(captures, minCaptures);
  if (problem) {
    throw new StepError(problem);
  }
  const captured = captures.filter(isCaptured).length;
  if (captured < captures.length) {
    log.warn('going on with the pictures that there are', {
      captured,
      asked: captures.length,
    });
  }
  const file: CapturesFile = { version: 1, captures };
  await folder.writeJsonArtifact(
    {
      artifact: 'screenshots',
      file: 'captures.json',
      title: `Screenshots of ${
        captured < captures.length ? `${captured} of ` : ''
      }${count(captures.length, 'page')}`,
    },
    'screenshots/captures.json',
    file,
  );
  await folder.writeManifest();
}
