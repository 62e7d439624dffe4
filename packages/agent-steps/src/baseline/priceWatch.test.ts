import { beforeEach, describe, expect, it } from 'vitest';
import { A, aRun, page, product, rowsOf } from '../../test/support/aRun';
import { ACTIONS, proposeActions } from '../analysis/proposeActions';
import { findDoubt } from '../analysis/doubts';
import { baselineSchema } from '../model/baseline';
import { renderChanges, renderEvidence } from '../synthesis/renderFindings';
import { applyActions } from './applyActions';
import { BaselineStore } from './BaselineStore';
import { buildPriceHistory } from './priceHistory';

const objects = new Map<string, Buffer>();
const store = new BaselineStore(
  {
    head: async () => undefined,
    get: async key => objects.get(key) ?? Buffer.alloc(0),
    list: async () => [...objects.keys()].sort(),
    put: async (key, body) => void objects.set(key, body),
  },
  'runs/demo/baselines/one/',
  baselineSchema,
);
const timeOf = (day: number) =>
  new Date(Date.UTC(2026, 2, day, 6)).toISOString();

/** A run up to its gate. A number is a price in EUR, except for the HTTP statuses 404 and 503. */
async function reachGate(
  day: number,
  shop: Record<string, number | string>,
  { thresholdPercent = 0, notFollowed = 0 } = {},
) {
  const found = Object.fromEntries(
    Object.entries(shop).map(([name, value]) => [
      `${A}${name}`,
      typeof value === 'string' || [404, 503].includes(value)
        ? value
        : product(name, `${value.toFixed(2)} EUR`),
    ]),
  );
  const [baseline] = (await store.readBefore(timeOf(day), 1)).baselines;
  const facts = aRun(found, { day, baseline, notFollowed });
  const options = { thresholdPercent, proposeCleanup: true, baseline };
  const actions = proposeActions(facts, options);
  const approve = async (
    ids: string[] = [ACTIONS.publish, ACTIONS.notify],
    by = 'policy',
  ) => {
    const observedAt = timeOf(day);
    const applied = applyActions(
      actions.filter(({ id }) => ids.includes(id)),
      {
        ...facts,
        observedAt,
        targetUrls: [A],
        thresholdPercent,
        approvers: [by],
      },
      await store.readBefore(observedAt, 1),
    );
    if (applied.baseline) await store.write(observedAt, applied.baseline);
    return applied.result;
  };
  const changes = rowsOf(renderChanges(facts).join('\n')).slice(1);
  return { facts, actions, changes, approve };
}

beforeEach(async () => {
  objects.clear();
  await (await reachGate(1, { Tent: 100, Stove: 40 })).approve();
});

it.each([
  [{ id: 'any' }, true],
  [{ kind: 'look-around' }, false],
  [{ kind: ACTIONS.remove }, false],
])('chooses by kind whether %j publishes', async (change, isPublished) => {
  const { facts, actions } = await reachGate(2, { Tent: 90 });
  const { result, baseline } = applyActions(
    actions.slice(0, 1).map(action => ({ ...action, ...change })),
    { ...facts, observedAt: timeOf(2), targetUrls: [A], thresholdPercent: 0 },
    { baselines: [], unreadable: [], isSuperseded: false },
  );
  expect(baseline !== undefined).toBe(isPublished);
  expect(result.done).toMatchObject([{ ok: isPublished }]);
});

describe('the run after a published one', () => {
  it('says what changed, and notifies of it', async () => {
    const run = await reachGate(2, { Tent: 90, Mug: 5 });
    expect(run.changes).toEqual([
      'Tent | 10 % cheaper | 90.00 EUR | 100.00 EUR on 2026-03-01 | a.example',
      'Stove | gone | – | 40.00 EUR on 2026-03-01 | a.example',
      'Mug | new | 5.00 EUR | – | a.example',
    ]);
    expect((await run.approve()).notification).toEqual({
      title: 'Price changes: 1 cheaper, 1 gone, 1 new',
      text: [
        'Tent at a.example: 10 % cheaper, now 90.00 EUR, was 100.00 EUR.',
        'Stove at a.example: gone, was 40.00 EUR.',
        'Mug at a.example: new, now 5.00 EUR.',
        'Compared with 2026-03-01 06:00 UTC.',
      ].join('\n'),
    });
    expect((await reachGate(3, { Tent: 90, Mug: 5 })).changes).toEqual([]);
  });

  it('notifies only above the threshold, and only if that is approved', async () => {
    const options = { thresholdPercent: 5 };
    const small = await reachGate(2, { Tent: 105, Stove: 40 }, options);
    expect(small.actions.map(({ id }) => id)).toEqual([ACTIONS.publish]);
    const large = await reachGate(2, { Tent: 105, Stove: 50 }, options);
    expect(
      (await large.approve([ACTIONS.publish])).notification,
    ).toBeUndefined();
    expect((await large.approve()).notification?.title).toBe(
      'Price changes: 1 more expensive',
    );
  });

  it('adds up steps that are each below the threshold', async () => {
    const texts = [];
    for (const [day, Tent] of [97, 94, 91].entries()) {
      const shop = { Tent, Stove: 40 };
      const run = await reachGate(day + 2, shop, { thresholdPercent: 5 });
      texts.push((await run.approve()).notification?.text);
    }
    expect(texts).toEqual([
      undefined,
      expect.stringContaining('was 97.00 EUR, 6 % lower over several runs'),
      undefined,
    ]);
  });

  it("doesn't call a used offer a lower price", async () => {
    const offers = {
      price: 55,
      priceCurrency: 'EUR',
      itemCondition: 'UsedCondition',
    };
    const Tent = product('Tent', '55.00 EUR', { data: { offers } });
    expect((await reachGate(2, { Tent, Stove: 40 })).changes).toEqual([
      expect.stringMatching(/^Tent . gone /),
      expect.stringMatching(/^Tent . new . 55.00 EUR used /),
    ]);
  });

  it.each([
    [
      'shows only an advertisement',
      {
        Stove: page(
          'Stove',
          '<div><a href="/lamp">Desk lamp</a> <span class="price">9.00 EUR</span></div>',
        ),
      },
      0,
    ],
    ['fails', { Stove: 503 }, 0],
    ['has lost its price', { Stove: page('Stove', '') }, 0],
    ['was not reached', {}, 1],
  ])(
    'keeps the last price of a page that %s',
    async (_, stove, notFollowed) => {
      const run = await reachGate(2, { Tent: 100, ...stove }, { notFollowed });
      expect(run.changes).toEqual([expect.stringContaining('| not checked |')]);
      expect(Number(run.facts.confidence.value)).toBeLessThan(0.95);
      await run.approve();
      expect((await reachGate(3, { Tent: 100, Stove: 30 })).changes).toEqual([
        'Stove | 25 % cheaper | 30.00 EUR | 40.00 EUR on 2026-03-01 | a.example',
      ]);
    },
  );

  it('goes to people if a price has jumped', async () => {
    const run = await reachGate(2, { Tent: 30, Stove: 20 });
    expect(run.changes).toEqual([
      expect.stringContaining('| 30.00 EUR (check) |'),
      expect.stringContaining('| 20.00 EUR |'),
    ]);
    expect(Number(run.facts.confidence.value)).toBeLessThan(0.95);
  });

  it('says that a gone product is back, with its last price', async () => {
    await (await reachGate(2, { Tent: 100 })).approve();
    expect((await reachGate(3, { Tent: 100, Stove: 38 })).changes).toEqual([
      'Stove | back | 38.00 EUR | 40.00 EUR on 2026-03-01 | a.example',
    ]);
  });

  it('calls a deleted page gone, although other pages failed', async () => {
    const run = await reachGate(2, { Tent: 100, Stove: 404, Mug: 503 });
    expect(run.changes).toEqual([expect.stringMatching(/^Stove . gone /)]);
  });

  it('tells the owner if it could check no price at all', async () => {
    const run = await reachGate(2, { Tent: 503, Stove: 503 });
    expect(run.actions.map(({ id }) => id)).toEqual([ACTIONS.notify]);
    expect((await run.approve()).notification?.title).toBe(
      'No price could be checked',
    );
  });

  it('follows a renamed product, and compares no amounts across currencies', async () => {
    const run = await reachGate(2, {
      Tent: product('Tent (2026)', '100.00 EUR'),
      Stove: product('Stove', '35.00 GBP'),
    });
    expect(run.changes).toEqual([
      expect.stringMatching(/^Stove . other currency, not compared /),
    ]);
  });
});

it.each([
  '<a rel="next" href="/more">More</a>',
  '<a href="/all?page=2">2</a>',
  '<button>Load more</button>',
])('calls nothing gone if a list continues at %s', async pager => {
  const tiles = ['Tent', 'Mug'].map(
    name => `<li><a href="/${name}">${name}</a> 100.00 EUR`,
  );
  const run = await reachGate(2, {
    all: page('All', `<ul>${tiles.join('')}</ul>${pager}`),
  });
  expect(run.changes).toContainEqual(
    expect.stringMatching(/^Stove . not checked /),
  );
  expect(run.facts.warnings).toEqual([
    expect.stringContaining('A list continues'),
  ]);
  expect(Number(run.facts.confidence.value)).toBeLessThan(0.95);
});

it('keeps the baseline if Publish is not approved', async () => {
  await (await reachGate(2, { Tent: 50, Stove: 40 })).approve([]);
  expect((await reachGate(3, { Tent: 100, Stove: 40 })).changes).toEqual([]);
});

it('never lets an older run replace a newer baseline, or notify of old prices', async () => {
  const older = await reachGate(2, { Tent: 50, Stove: 40 });
  await (await reachGate(3, { Tent: 70, Stove: 40 })).approve();
  const { done, notification } = await older.approve();
  expect(notification).toBeUndefined();
  expect(done).toMatchObject([{ ok: true }, { ok: false }]);
  expect((await reachGate(4, { Tent: 70, Stove: 40 })).changes).toEqual([]);
});

it.each([
  ['with Publish', [ACTIONS.publish, ACTIONS.remove]],
  ['alone', [ACTIONS.remove]],
])('drops a gone listing if Remove is approved %s', async (_, ids) => {
  await (await reachGate(2, { Tent: 100 })).approve();
  const run = await reachGate(3, { Tent: 100 });
  expect(run.actions.at(-1)).toMatchObject({
    title: 'Remove 1 gone listing from the baseline',
    destructive: true,
  });
  await run.approve(ids);
  const { baselines } = await store.readBefore(timeOf(4), 1);
  expect(baselines[0]?.listings.map(({ name }) => name)).toEqual(['Tent']);
});

it('names a baseline that it can not parse, and falls back to the one before', async () => {
  await (await reachGate(2, { Tent: 50 })).approve();
  const [newest = ''] = [...objects.keys()].sort();
  objects.set(newest, Buffer.from('{"version":'));
  expect(await store.readBefore(timeOf(3), 1)).toMatchObject({
    unreadable: [newest],
    baselines: [{ observedAt: timeOf(1) }],
  });
});

it('takes no folder marker for a newer baseline', async () => {
  objects.set('runs/demo/baselines/one/', Buffer.alloc(0));
  const run = await reachGate(2, { Tent: 90, Stove: 40 });
  expect((await run.approve()).notification?.title).toBe(
    'Price changes: 1 cheaper',
  );
});

it('charts the prices that moved, without a point for a run that missed them', async () => {
  await (await reachGate(2, { Tent: 503, Stove: 40 })).approve();
  await (await reachGate(3, { Tent: 125, Stove: 40 })).approve();
  const { baselines } = await store.readBefore(timeOf(4), 30);
  expect(buildPriceHistory(baselines)).toMatchObject({
    runs: 3,
    omitted: 1,
    lines: [
      {
        last: { name: 'Tent' },
        points: [
          { time: Date.parse(timeOf(1)), change: 0 },
          { time: Date.parse(timeOf(3)), change: 25 },
        ],
      },
    ],
  });
});

describe('a doubt', () => {
  const priced = (name: string, ...amounts: string[]) =>
    page(
      name,
      `${amounts
        .map(amount => `<p class="price">${amount}</p>`)
        .join('')}<button>Add to cart</button>`,
    );
  const mug = (price: number) => ({
    Mug: priced('Mug', `${price} EUR`, `${price + 2} EUR`),
  });
  const isDoubtful = async (day: number, price: number) =>
    (await reachGate(day, mug(price))).facts.listings.some(findDoubt);

  it('is settled by a person, until the price jumps', async () => {
    await (await reachGate(2, mug(10))).approve();
    expect(await isDoubtful(3, 10)).toBe(true);
    await (await reachGate(3, mug(10))).approve(undefined, 'user:default/ada');
    const later = await reachGate(4, mug(12));
    expect(later.facts.confidence.value).toBe('0.99');
    await later.approve();
    expect([await isDoubtful(5, 29), await isDoubtful(5, 31)]).toEqual([
      false,
      true,
    ]);
  });

  it('returns when the other amount is taken for the price', async () => {
    await (await reachGate(2, mug(10))).approve(undefined, 'user:default/ada');
    const { facts } = await reachGate(3, {
      Mug: priced('Mug', '12 EUR', '10 EUR'),
    });
    expect(facts.listings.filter(findDoubt)).toMatchObject([{ price: 12 }]);
  });

  it('about a sign goes if the other pages of the target agree, and is no change of currency', async () => {
    const mugs = { Mug: priced('Mug', '$10') };
    await (await reachGate(2, mugs)).approve();
    const agreeing = await reachGate(3, {
      ...mugs,
      Pan: product('Pan', '5.00 CAD'),
    });
    expect(agreeing.facts.listings[0]).toMatchObject({
      name: 'Mug',
      currency: 'CAD',
    });
    expect(agreeing.facts.changes?.entries.map(({ kind }) => kind)).toEqual([
      'new',
    ]);
    const mixed = await reachGate(3, {
      ...mugs,
      Pan: product('Pan', '5.00 CAD'),
      Pot: product('Pot', '5.00 USD'),
    });
    expect(mixed.facts.listings.filter(findDoubt)).toMatchObject([
      { name: 'Mug' },
    ]);
  });

  it('is shown once for all its listings, after the changes and before the table', async () => {
    const shop = Object.fromEntries(
      [...'ABCDE'].map(name => [name, priced(`Mug ${name}`, '$10')]),
    );
    const evidence = renderEvidence((await reachGate(2, shop)).facts);
    expect(evidence.match(/^## .*/gm)).toEqual([
      '## What changed',
      '## Prices to check',
      '## Products and prices',
    ]);
    expect(rowsOf(evidence).filter(row => row.includes('stands for'))).toEqual([
      "Mug A (10.00 $), Mug B (10.00 $), Mug C (10.00 $) and 2 more at a.example | The page doesn't say which currency $ stands for.",
    ]);
  });
});
