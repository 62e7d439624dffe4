import { micromark } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';
import { describe, expect, it } from 'vitest';
import { aRun, product } from '../../test/support/aRun';
import type { TextBaseline } from '../model/baseline';
import type { PageContent } from '../model/facts';
import { countPages, type Page } from '../model/pages';
import {
  describeTextChanges,
  formatChangesForModel,
} from './describeTextChanges';
import { diffPages } from './diffPages';
import { diffSections } from './diffSections';
import { markCollapsedPages } from './markCollapsedPages';
import {
  type CrawledText,
  MAX_BASELINE_CHARACTERS,
  nextTextBaseline,
} from './nextTextBaseline';
import { renderTextChanges } from './renderTextChanges';
import { listNotablePages } from './textNotification';

const SITE = 'https://a.example/';
const TIME = '2026-03-01T06:00:00.000Z';
const TEAM = '## Team\nFour people in Graz.';
const JOBS = '## Jobs\nWe are hiring a welder.';

/** Each path has a text, an HTTP status, or null if it shows nothing readable. */
type Found = Record<string, string | PageContent | 404 | 500 | null>;

function aCrawl(found: Found): CrawledText {
  const entries = Object.entries(found);
  const requested = entries.map(([path, answer]): Page => {
    const failure = answer === 404 ? 'missing' : 'failed';
    const outcome = typeof answer === 'number' ? failure : 'fetched';
    return { url: SITE + path, seed: SITE, depth: 1, outcome };
  });
  return {
    crawl: {
      version: 1,
      targetUrls: [SITE],
      maxPages: 60,
      inputsDigest: '',
      notFollowed: 0,
      ...countPages(requested),
      pages: requested,
    },
    pages: entries.flatMap(([path, answer]) => {
      if (typeof answer === 'number') return [];
      const url = SITE + path;
      const content: PageContent | undefined =
        typeof answer === 'string'
          ? { markdown: answer, source: 'browser' }
          : answer ?? undefined;
      return {
        url,
        finalUrl: url,
        site: SITE,
        sha256: '',
        fetchedAt: TIME,
        truncated: false,
        content,
      };
    }),
  };
}

/** Publishes all runs but the last, and compares that one. */
function compare(...runs: Found[]) {
  let baseline: TextBaseline | undefined;
  for (const run of runs.slice(0, -1))
    baseline = nextTextBaseline(baseline, {
      ...aCrawl(run),
      observedAt: TIME,
      screenshots: new Map(),
    });
  return diffPages(baseline, aCrawl(runs.at(-1) ?? {}));
}

const repeat = (length: number, write: (index: number) => string) =>
  Array.from({ length }, (_, index) => write(index)).join('\n');

it('takes an error page with status 200 for unread, and keeps the earlier text', () => {
  const text = `${TEAM}\n${JOBS}\n## Workshop\nWe build steel frames by hand, and repair them for life.`;
  const publish = (previous: TextBaseline | undefined, run: CrawledText) =>
    nextTextBaseline(previous, {
      ...run,
      observedAt: TIME,
      screenshots: new Map(),
    });
  const baseline = publish(undefined, aCrawl({ a: text, b: TEAM }));
  const { crawl, pages } = aCrawl({
    a: '# Etwas ging schief\n\nBitte später erneut versuchen.',
    b: JOBS,
  });
  const run = { crawl, pages: markCollapsedPages(baseline, pages) };
  expect(run.pages[0]?.unreadReason).toContain('Etwas ging schief');
  expect(diffPages(baseline, run)).toMatchObject({
    pages: [{ url: `${SITE}b` }],
    notCompared: [{ url: `${SITE}a`, reason: 'It could not be read' }],
  });
  expect(
    diffPages(publish(baseline, run), aCrawl({ a: text, b: JOBS })),
  ).toMatchObject({ unchanged: 2, pages: [] });
});

describe('sections', () => {
  it.each([
    ['other line breaks', TEAM, '## Team\n\nFour\n\npeople  in Graz.', []],
    ['a new list', 'Red\n\nBlue', '- Red\n- Blue', []],
    ['a replaced section', TEAM, JOBS, ['removed Team', 'added Jobs']],
    ['a new heading', TEAM, TEAM.replace('Team', 'Crew'), ['changed Crew']],
    ['a new headline', '# Bikes\nCheap.', '# Cars\nFast.', ['changed Cars']],
    ['another order', `${TEAM}\n${JOBS}`, `${JOBS}\n${TEAM}`, ['moved Team']],
  ])('reports %s', (_, before, after, expected) => {
    expect(
      diffSections(before, after).map(one => `${one.kind} ${one.heading}`),
    ).toEqual(expected);
  });

  it.each([
    ['| SSO | ✓ | ✓ |', '| SSO | ✗ | ✓ |', '✓ ', '✗ '],
    ['$20', '~~$20~~', '$20 ', '(struck out: $20) '],
    ['無料で三人まで', '無料で五人まで', '三', '五'],
  ])('finds the edit in %s', (before, after, removed, added) => {
    expect(diffSections(before, after)).toMatchObject([
      { passages: [{ removed, added }] },
    ]);
  });

  it('names the row and column of a cell', () => {
    const write = (mark: string) =>
      `| | Team |\n| --- | --- |\n| SSO | ${mark} |`;
    expect(diffSections(write('✓'), write('✗'))).toMatchObject([
      { passages: [{ prefix: 'Team · SSO, Team: ', added: '✗ ' }] },
    ]);
  });

  it('shows the words between two edits once', () => {
    expect(diffSections('1 a b c d e f 2', '3 a b c d e f 4')).toMatchObject([
      { passages: [{ suffix: '… ' }, { prefix: '… a b c d e f ' }] },
    ]);
  });

  it('treats a rewritten page as one edit', () => {
    const write = (word: string) =>
      `${TEAM}\n${repeat(5_000, index => `## ${word}${index}`)}\n${JOBS}`;
    expect(diffSections(write('a'), write('b'))).toMatchObject([
      {
        passages: [
          {
            prefix: 'Team — Four people in Graz. ',
            suffix: 'Jobs — We are hiring a welder. ',
          },
        ],
      },
    ]);
  });
});

describe('pages', () => {
  const both = { about: `${TEAM}\n${JOBS}` };

  it('tells an unchanged site from one without earlier text', () => {
    expect(describeTextChanges(compare(both, both))).toMatch(
      /: no changes on 1 page\.$/,
    );
    expect(describeTextChanges(compare(both))).toContain('nothing to compare');
  });

  it.each<[string, Found]>([
    ['failed', { about: 500 }],
    ['is unreadable', { about: null }],
    ['was not reached', {}],
    ['is cut', { about: { markdown: TEAM, source: 'browser', isCut: true } }],
    ['had no browser', { about: { markdown: TEAM, source: 'html' } }],
  ])('removes nothing, and keeps the text, if a page %s', (_, gap) => {
    expect(describeTextChanges(compare(both, gap))).toBe(
      'The text of 1 page could not be compared.',
    );
    expect(compare(both, gap, { about: TEAM }).pages).toMatchObject([
      { sections: [{ kind: 'removed', heading: 'Jobs' }] },
    ]);
  });

  it('compares again after a lasting switch to the browser', () => {
    const html: Found = { about: { markdown: TEAM, source: 'html' } };
    expect(compare(html, both).notCompared).toHaveLength(1);
    expect(compare(html, both, both).unchanged).toBe(1);
  });

  it('reports a deleted page once', () => {
    const gone: Found = { about: 404 };
    expect(compare(both, gone).pages).toMatchObject([{ kind: 'removed' }]);
    expect(compare(both, gone, gone).pages).toEqual([]);
  });

  it('calls a page added only after a complete crawl', () => {
    const more = { ...both, jobs: JOBS };
    expect(compare(both, more).pages).toMatchObject([{ kind: 'added' }]);
    expect(compare({ ...both, jobs: 500 }, more).pages).toEqual([]);
  });

  it('names the pages that exceed the baseline', () => {
    const large = { ...both, more: 'x'.repeat(MAX_BASELINE_CHARACTERS) };
    expect(compare(large, large)).toMatchObject({
      unchanged: 1,
      notCompared: [{ reason: 'Its text exceeds the size limit' }],
    });
  });
});

describe('output', () => {
  it('shows page text as text', () => {
    const markup =
      '<img src=x> ![a](b.png) [c](https://b.example) `www.b.example` me@b.example \\';
    const [, , , ...blocks] = renderTextChanges(
      compare({ about: TEAM }, { about: `${TEAM} ${markup}\n## ${markup}` }),
    );
    const html = micromark(blocks.join('\n\n'), {
      allowDangerousHtml: true,
      extensions: [gfm()],
      htmlExtensions: [gfmHtml()],
    });
    expect(html).toContain('<strong>&lt;img src=x&gt; ![a](b.png)');
    expect(html).not.toMatch(/<(a|img) /);
  });

  it('limits many changes, and says so', () => {
    const write = (mark: string) => ({
      about: repeat(90, index => `## Part ${index}\n${mark.repeat(50)}`),
    });
    const changes = compare(write('| ✓ '), write('| ✗ '));
    const markdown = renderTextChanges(changes).join('\n\n');
    expect(markdown.match(/[|*>]/g)?.length).toBeLessThan(1_100);
    expect(markdown).toContain('more changes in facts.json');
    expect(formatChangesForModel(changes, 1_000)).toMatch(
      /^[^]{400,950}More was left out/,
    );
  });

  it('leaves a page with prices to the threshold when prices changed', () => {
    const textChanges = compare({ about: TEAM }, { about: JOBS });
    for (const page of textChanges.pages) page.hasPrices = true;
    const { listings } = aRun({ [SITE]: product('Pump', '20.00 EUR') });
    const entries = listings.map(after => ({ kind: 'new' as const, after }));
    const changes = { since: TIME, entries, unchecked: [] };
    expect(listNotablePages({ textChanges })).toHaveLength(1);
    expect(listNotablePages({ textChanges, changes })).toEqual([]);
  });
});
