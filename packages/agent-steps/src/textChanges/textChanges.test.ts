import { micromark } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';
import { describe, expect, it } from 'vitest';
import { aRun, product } from '../../test/support/aRun';
import type { TextBaseline } from '../model/baseline';
import type { Changes, PageContent } from '../model/facts';
import type { TextChanges } from '../model/textChanges';
import { countPages, type Page } from '../model/pages';
import {
  describeTextChanges,
  formatChangesForModel,
} from './describeTextChanges';
import { diffPages } from './diffPages';
import { diffSections } from './diffSections';
import { diffWithoutNoise } from './diffWithoutNoise';
import { markCollapsedPages } from './markCollapsedPages';
import {
  type CrawledText,
  MAX_BASELINE_CHARACTERS,
  nextTextBaseline,
} from './nextTextBaseline';
import { findNotableChanges } from './notableChanges';
import { renderTextChanges } from './renderTextChanges';
import { buildTextNotification } from './textNotification';

const SITE = 'https://a.example/';
const TIME = '2026-03-01T06:00:00.000Z';
const TEAM = '## Team\nFour people in Graz.';
const JOBS = '## Jobs\nWe are hiring a welder.';

/** Each path has a text, an HTTP status, or null if it shows nothing readable. A line such as `→ jobs blog` gives its links. */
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
      const [text = '', links] = String(answer).split('\n→');
      const content: PageContent | undefined =
        typeof answer === 'string'
          ? { markdown: text, text, source: 'browser' }
          : (answer ?? undefined);
      return {
        url,
        finalUrl: url,
        site: SITE,
        sha256: '',
        fetchedAt: TIME,
        truncated: false,
        content,
        links: links
          ?.split(' ')
          .filter(Boolean)
          .map(to => SITE + to),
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

/** The lines that the owner gets. */
function notify(textChanges: TextChanges, changes?: Changes) {
  const notable = findNotableChanges({ textChanges, changes });
  return notable
    ? buildTextNotification(notable)
        .text.replaceAll('a.example/', '')
        .split('\n')
    : [];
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
    [
      'a new last section',
      `${TEAM}\nImprint`,
      `${TEAM}\n${JOBS}\nImprint`,
      ['added Jobs'],
    ],
    [
      'a lost last section',
      `${TEAM}\n${JOBS}\nImprint`,
      `${TEAM}\nImprint`,
      ['removed Jobs'],
    ],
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

  it('calls a page added if it was missing before', () => {
    expect(
      notify(compare(both, { about: 404, jobs: 500 }, { about: TEAM })),
    ).toEqual(['about: page added, “Team — Four people in Graz.”']);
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

describe('links', () => {
  const home = (links: string) => `${TEAM}\n→ ${links}`;
  /** The failed page keeps the crawl incomplete, as `max_pages` does. */
  const first: Found = { home: home('jobs blog'), jobs: JOBS, blog: 500 };

  it('reports a newly linked page once, whether or not it is read', () => {
    const more = { ...first, home: home('pay jobs blog news'), pay: '# Pay' };
    expect(notify(compare(first, more))).toEqual([
      'home now links to pay: “Pay”',
      'home now links to news',
    ]);
    expect(notify(compare(first, more, more))).toEqual([]);
  });

  it('calls a page no longer linked, once', () => {
    const fewer: Found = { home: home('blog'), blog: 500 };
    expect(notify(compare(first, fewer))).toEqual([
      'jobs is no longer linked from home',
    ]);
    expect(compare(first, fewer, fewer)).toMatchObject({
      links: [],
      notCompared: [],
    });
  });

  it.each<[string, Found]>([
    ['the crawl reaches another page', { blog: `# Blog\n→ old-post` }],
    ['the linking page fails', { home: 500 }],
    ['a link moves', { home: home('jobs'), jobs: `${JOBS}\n→ blog` }],
    ['a link is spelled differently', { home: home('jobs/ blog.html') }],
    ['a link gets a session ID', { home: home('jobs blog?sid=7') }],
    ['a new link is dead', { home: home('jobs blog typo'), typo: 404 }],
  ])('reports nothing if %s', (_, change) => {
    expect(notify(compare(first, { ...first, ...change }))).toEqual([]);
  });
});

describe('noise', () => {
  const changing = (text: string) => `\ue000${text}\ue001`;
  const findNews = (before: string, after: string, language?: string) =>
    diffWithoutNoise({ before, after, language }, diffSections).flatMap(
      ({ passages }) => passages,
    );

  it.each([
    ['- Red\n- Blue\n  - A\n  - B', '- Blue\n  - B\n  - A\n- Red'],
    [
      `${TEAM} Apply\n${JOBS} Apply\nImprint`,
      `${JOBS} Apply\n${TEAM} Apply\nImprint`,
    ],
    [
      '| Job |\n| --- |\n| Cook |\n| Pilot |',
      '| Job |\n| --- |\n| Pilot |\n| Cook |',
    ],
    [`${TEAM}\n${JOBS}\n#### Imprint`, `${JOBS}\n${TEAM}\n#### Imprint`],
    ['Posted an hour ago', 'Posted about 3 weeks ago'],
    ['Posted yesterday', 'Posted 2d ago'],
    ['Stand: vor einem Tag', 'Stand: vor 3 Wochen', 'de-AT'],
    ['更新は3日前です', '更新は2週間前です', 'ja'],
    ['© 2026 Harbor', '© 2026–2027 Harbor'],
    ['Harbor 2026. All rights reserved', 'Harbor 2027. All rights reserved'],
    ['From $ 9', 'From $9'],
    [`# For ${changing('flor')}`, `# For ${changing('small bakeries')}`],
    [`Hello\n# ${changing('Bake')}\nWorld`, 'Hello\nWorld'],
    [`${changing('9,412')}+ teams`, '10,000+ teams'],
  ])('is all that tells %j from %j', (before, after, language?: string) => {
    expect(diffSections(before, after)).not.toEqual([]);
    expect(findNews(before, after, language)).toEqual([]);
  });

  it.each([
    ['- Red\n- Blue', '- Blue\n- Red\n- Green', 'Green'],
    ['- SSO\n- Chat\n\nPro\n\n- API', '- Chat\n\nPro\n\n- SSO\n- API', 'SSO'],
    ['- ✓\n- ✗', '- ✗\n- ✓', '✗'],
    ['## Sold\nA\n## Retired\nB', '## Retired\nA\n## Sold\nB', 'A'],
    ['## A\nx SSO\n## B\ny\n## C\nz', '## C\nz SSO\n## B\ny\n## A\nx', 'SSO'],
    [changing('12:59'), 'Sold out', 'Sold out'],
    ['Made more than 90 days ago', 'Made more than 7 days ago', '7'],
    ['## Now\n## Soon\n### SSO\nx', '## Now\n### SSO\nx\n## Soon', 'Soon Now'],
    ['- Chat\n- Extra:\n- SSO', '- Chat\n- SSO\n- Extra:', 'Extra'],
    ['(c) Plans end in 2027', '(c) Plans end in 2026', '2026'],
    ['Ships in 3 days', 'Ships in 5 days', '5'],
    ['Available soon', 'Available today', 'soon'],
    [
      '© 2026 Harbor. Valid until 2027',
      '© 2027 Harbor. Valid until 2028',
      '2028',
    ],
    [`Made for ${changing('a')}`, `Built for ${changing('b')}`, 'Built'],
    [`For ${changing('a')}`, `For ${changing('b')}\nNew plan`, 'New plan'],
  ])('does not hide the change from %j to %j', (before, after, word) => {
    expect(
      findNews(before, after)
        .map(({ removed, added }) => removed + added)
        .join(),
    ).toContain(word);
  });

  it('stays in the report, and a return to an earlier limit notifies', () => {
    const write = (vans: number, days: number) => ({
      about: `## Solo\n${vans} vans\n## News\n${days} days ago`,
    });
    const noisy = compare(write(3, 2), write(3, 4));
    expect(renderTextChanges(noisy).join()).toContain('**4**');
    expect(notify(noisy)).toEqual([]);
    expect(notify(compare(write(3, 2), write(5, 3), write(3, 4)))).toEqual([
      'about, Solo: now “3”, was “5”',
    ]);
  });
});

describe('a baseline of an earlier version', () => {
  const table =
    '| Solo | Pro |\n| --- | --- |\n| Start for free | Buy Pro [icon] |';
  const upgrade = (markdown: string, now: string, text = now) =>
    compare(
      { about: { markdown, source: 'browser' } },
      { about: { markdown: now, text, source: 'browser' } },
    );
  const cards = (label: string) =>
    `### Solo\n\nStart for free\n\n### Pro\n\n${label} Pro`;

  it('is compared with the text that has the same guesses', () => {
    expect(
      upgrade(table, `[fixed bar: Sale]\n\n${table}`, 'Sale').unchanged,
    ).toBe(1);
  });

  it('is compared by its words if it took cards for a table', () => {
    expect(upgrade(table, cards('Buy')).unchanged).toBe(1);
    expect(notify(upgrade(table, cards('Get')))).toEqual([
      expect.stringContaining('now “Get”, was “Buy”'),
    ]);
  });

  it('notifies of new words, but not of those that keep changing', () => {
    const write = (who: string, vans: number) =>
      `## For ${who}\n## Solo\n${vans} vans`;
    expect(
      notify(upgrade(write('a', 10), write('b', 3), write('\ue000b\ue001', 3))),
    ).toEqual(['about, Solo: now “3”, was “10”']);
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

  it('leaves only the passage of a changed price to the threshold', () => {
    const textChanges = compare(
      { pump: '# Pump\n20 EUR\n## Delivery\n20 days\n## Fee\n20 EUR' },
      { pump: '# Pump\n21 EUR\n## Delivery\n21 days\n## Fee\n6 EUR' },
    );
    for (const page of textChanges.pages) page.hasPrices = true;
    const { listings } = aRun({ [SITE]: product('Pump', '20.00 EUR') });
    const { changes } = aRun(
      { [SITE]: product('Pump', '21.00 EUR') },
      { baseline: { version: 1, observedAt: TIME, listings } },
    );
    expect(notify(textChanges, changes)).toEqual([
      'pump, Delivery: now “21”, was “20”',
      'pump, Fee: now “6”, was “20”',
    ]);
  });
});
