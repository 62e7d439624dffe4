import { describe, expect, it } from 'vitest';
import { A, aRun, B, page, product, rowsOf } from '../../test/support/aRun';
import { renderEvidence } from '../synthesis/renderFindings';
import { findPagesWithoutRow } from './pagesWithoutRow';

const tableOf = (...run: Parameters<typeof aRun>) =>
  rowsOf(renderEvidence(aRun(...run)));
const offer = (price: string, more = {}) => ({
  '@type': 'Offer',
  price,
  priceCurrency: 'EUR',
  ...more,
});
const BOT_CHECK =
  '<title>Just a moment...</title><h1>Verify you are human</h1><p>Solve the captcha to continue.</p>';

describe('a tent that costs 50.00 EUR in one shop', () => {
  it.each([
    ['the same amount', product('Tent', '50.00 EUR'), '50.00 EUR | same price'],
    [
      'a lower amount, under a name in other case',
      product('TENT!', '40.00 EUR'),
      '40.00 EUR | 10.00 EUR (20 %) cheaper at b.example',
    ],
    [
      'the same number in another currency',
      product('Tent', '50.00 USD'),
      '50.00 USD | not compared: different currencies',
    ],
    [
      'a sign of several currencies',
      page('Tent', '<p class="price">50 kr</p><button>Add to cart</button>'),
      '50.00 kr (check) | not compared: unclear currency',
    ],
    [
      'a currency that the text names',
      page(
        'Tent',
        '<p class="price">$50</p><button>Add to cart</button><footer>We charge Canadian dollars.</footer>',
      ),
      '50.00 CAD | not compared: different currencies',
    ],
    [
      'a used offer before the new one',
      page(
        'Tent',
        '<p class="price">Used: 20 EUR</p><p class="price">New: 50 EUR</p><button>Add to cart</button>',
      ),
      '50.00 EUR | same price',
    ],
    [
      'a price specification',
      product('Tent', '62.50 EUR', {
        data: { offers: { priceSpecification: [offer('62.50')] } },
      }),
      '62.50 EUR | 12.50 EUR (20 %) cheaper at a.example',
    ],
    [
      'a sale that only the text shows',
      product('Tent', '60.00 EUR', {
        shown: '<del>60.00 EUR</del> <ins>45.00 EUR</ins>',
      }),
      '45.00 EUR (list price 60.00) | 5.00 EUR (10 %) cheaper at b.example',
    ],
    [
      'variants at different prices',
      product('Tent', '40.00 EUR', {
        data: {
          '@type': 'ProductGroup',
          offers: undefined,
          hasVariant: ['40.00', '70.00'].map(price => ({
            '@type': 'Product',
            name: `Tent ${price}`,
            offers: offer(price),
          })),
        },
      }),
      '40.00 to 70.00 EUR | starts 10.00 EUR (20 %) lower at b.example',
    ],
    [
      'a placeholder of 0',
      product('Tent', '0.00 EUR', { shown: 'From 100.00 EUR' }),
      'from 100.00 EUR | 50.00 EUR (50 %) cheaper at a.example',
    ],
    [
      'no stock',
      product('Tent', '25.00 EUR', {
        data: {
          offers: offer('25.00', {
            availability: 'https://schema.org/SoldOut',
          }),
        },
      }),
      '25.00 EUR (sold out) | 25.00 EUR (50 %) cheaper at b.example, but sold out',
    ],
    [
      'only the minimum for free delivery',
      page(
        'Tent',
        '<p>Delivered free on 35 € baskets</p><button>Add to cart</button>',
      ),
      'not found (shop not fully read) | not compared: only one price found',
    ],
    [
      'a bot check',
      BOT_CHECK,
      'not found (shop not fully read) | not compared: only one price found',
    ],
  ])('is compared with %s in another', (_, html, expected) => {
    const row = tableOf({
      [A]: product('Tent', '50.00 EUR'),
      [B]: html,
    }).findLast(text => text.startsWith('Tent |'));
    expect(row).toBe(`Tent | 50.00 EUR | ${expected}`);
  });
});

describe('matching', () => {
  const withGtin = (name: string, gtin13: string, price = '5.00 EUR') =>
    product(name, price, { data: { gtin13 } });
  const namesOf = (found: Record<string, string>) =>
    tableOf(found)
      .slice(1)
      .map(row => row.replace(/ \|.*\| /, ': '));
  const ALONE = 'not compared: only one price found';

  it('joins different names with one GTIN', () => {
    expect(
      namesOf({
        [A]: withGtin('Tent', '4006381333931'),
        [B]: withGtin('Zelt', '4006381333931'),
      }),
    ).toEqual(['Tent: same price']);
  });

  it.each([
    ['different GTINs', ['Tent', '4006381333931'], ['Tent', '5901234123457']],
    ['a GTIN of zeros', ['Bed', '0000000000000'], ['Mat', '0000000000000']],
    ['a plus in the name', ['Pro', ''], ['Pro+', '']],
  ] as const)('keeps products with %s apart', (_, a, b) => {
    expect(
      namesOf({ [A]: withGtin(a[0], a[1]), [B]: withGtin(b[0], b[1]) }),
    ).toEqual([`${a[0]}: ${ALONE}`, `${b[0]}: ${ALONE}`]);
  });

  it('keeps packs of different sizes apart', () => {
    const pack = (size: string) =>
      product('Water', '5.00 EUR', { data: { size } });
    expect(namesOf({ [A]: pack('24'), [B]: pack('32 bottles') })).toEqual(
      Array(2).fill(`Water: ${ALONE}`),
    );
  });

  it("doesn't guess which of two products with one name is meant", () => {
    expect(
      namesOf({
        [`${A}small`]: product('Tent', '5.00 EUR'),
        [`${A}large`]: product('Tent', '9.00 EUR'),
        [B]: product('Tent', '7.00 EUR'),
      }),
    ).toEqual(Array(3).fill(`Tent: ${ALONE}`));
  });

  it("doesn't match two vendors' plans by their name", () => {
    const plans = (month: number) =>
      page(
        'Pricing',
        ['Solo', 'Studio']
          .map(
            (name, index) =>
              `<section><h2>${name}</h2><p>€${month + index} per month, or €${
                100 + index
              } per year</p></section>`,
          )
          .join(''),
      );
    expect(tableOf({ [A]: plans(10), [B]: plans(8) }).slice(1, 5)).toEqual(
      [
        '10.00 EUR per month | –',
        '100.00 EUR per year | –',
        '– | 8.00 EUR per month',
        '– | 100.00 EUR per year',
      ].map(
        prices =>
          `Solo | ${prices} | not compared: each vendor defines its own plans`,
      ),
    );
  });

  it('names the shop that a verdict leaves out', () => {
    expect(
      namesOf({
        [A]: product('Tent', '5.00 EUR'),
        [B]: product('Tent', '5.00 EUR'),
        'https://c.example/': product('Tent', '1.00 GBP'),
      }),
    ).toEqual(['Tent: same price; c.example not compared']);
  });
});

describe('listings and shops', () => {
  const category = page(
    'Tents',
    '<ul><li><a href="/p/dome">Dome</a> 120.00 EUR<li><a href="/p/tipi">Tipi</a> 210.00 EUR</ul>',
  );

  it("takes prices from a category page, unless the product's page was read", () => {
    expect(
      tableOf({
        [A]: category,
        [`${A}p/dome`]: product('Dome 2', '99.00 EUR'),
      }),
    ).toEqual([
      'Product | a.example',
      'Dome 2 | 99.00 EUR',
      'Tipi | 210.00 EUR',
    ]);
  });

  it.each([
    [[`${A}p/1`, `${A}q/2`, `${B}p/3`], 'a.example | b.example'],
    [[`${A}one/`, `${A}two/`], 'a.example/one | a.example/two'],
  ])('has one column for each shop of %j', (targets, columns) => {
    const found = Object.fromEntries(
      targets.map((url, index) => [url, product(`No ${index}`, '1.00 EUR')]),
    );
    expect(tableOf(found, { targets })[0]).toBe(
      `Product | ${columns} | Difference`,
    );
  });

  it('has one line for each listing if there are many shops', () => {
    const found = Object.fromEntries(
      [1, 2, 3, 4, 5].map(n => [
        `https://s${n}.example/`,
        product('Tent', `${n}.00 EUR`),
      ]),
    );
    expect(tableOf(found).slice(0, 3)).toEqual([
      'Product | Shop | Price | Difference',
      'Tent | s1.example | 1.00 EUR | 4.00 EUR (80 %) cheaper at s1.example',
      'Tent | s2.example | 2.00 EUR | ',
    ]);
  });
});

describe('a run with 50 good pages', () => {
  const good = Object.fromEntries(
    Array.from({ length: 50 }, (_, n) => [
      `${A}${n}`,
      product(`Tent ${n}`, '9.00 EUR'),
    ]),
  );
  const extra = `${A}extra`;

  it.each([
    [
      'a page about the company',
      page('About us', ''),
      'The page shows no price',
    ],
    ['a dead link', 404, 'The site answered 404'],
  ])('is complete with %s, which it lists', (_, answer, reason) => {
    const facts = aRun({ ...good, [extra]: answer });
    expect(facts.confidence.value).toBe('0.99');
    expect(rowsOf(renderEvidence(facts))).toContain(
      `a.example/extra | ${reason}`,
    );
  });

  it.each([
    [
      'a bot check',
      BOT_CHECK,
      'The site showed a bot check instead of the page',
    ],
    ['a failed page', 503, 'The site answered 503'],
    [
      'an empty page with scripts',
      '<div id="app"></div><script>start()</script>',
      'Only scripts fill the page',
    ],
    [
      'a product without a price',
      product('Stove', '', { data: { offers: undefined } }),
      'The page offers something, but no price could be read',
    ],
  ])('goes to people with %s, which it lists', (_, answer, reason) => {
    const facts = aRun({ ...good, [extra]: answer });
    expect(Number(facts.confidence.value)).toBeLessThan(0.95);
    expect(rowsOf(renderEvidence(facts))).toContain(
      `a.example/extra | Price unknown. ${reason}`,
    );
  });

  it.each([
    [
      'a price that contradicts the markup',
      aRun({
        ...good,
        [extra]: product('Stove', '30.00 EUR', { shown: '20.00 EUR' }),
      }),
      '## Prices to check',
    ],
    [
      'a link beyond the limit',
      aRun(good, { notFollowed: 1 }),
      'with 1 link left',
    ],
    [
      'a shop without any price',
      aRun({ ...good, [B]: page('Welcome', '') }),
      'so prices there are unknown',
    ],
  ])('goes to people with %s', (_, facts, says) => {
    expect(Number(facts.confidence.value)).toBeLessThan(0.95);
    expect(renderEvidence(facts)).toContain(says);
  });
});

it('says so if a page without a price could not be rendered', () => {
  const message = "The browser didn't render it: no answer";
  const { pages } = aRun({ [A]: page('About us', '') });
  const [listed] = findPagesWithoutRow({
    requested: [{ url: A, seed: A, depth: 0, outcome: 'fetched' }],
    pages: pages.map(one => ({ ...one, message })),
    listings: [],
    published: [],
  });
  expect(listed?.reason).toBe(`The page shows no price. ${message}`);
});
