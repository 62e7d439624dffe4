import { describe, expect, it } from 'vitest';
import { extractPage, MAX_HTML_BYTES } from './extractPage';

const extract = (
  html: string | Buffer,
  url = 'https://shop.example/p',
  contentType = 'text/html',
) => extractPage({ html: Buffer.from(html), contentType, url });
const script = (json: string) =>
  `<script type="application/ld+json">${json}</script>`;
const jsonLd = (value: object) => script(JSON.stringify(value));
const offer = (price: string | number) => ({
  '@type': 'Offer',
  price,
  priceCurrency: 'EUR',
});
const tent = (fields: object) =>
  jsonLd({ '@type': 'Product', name: 'Tent', ...fields });
const HEAD = '<title>Tent | Shop</title><h1>Tent</h1>';
const tile = (name: string, price: string) =>
  `<article class="card"><a href="/${name}"><img></a><h2><a href="/${name}">${name}</a></h2><p class="price">${price}</p></article>`;
const TILES = tile('Stove', '€44.90') + tile('Mug', '€19.90');

describe('the offer of a product page', () => {
  it.each<[string, string, object]>([
    [
      'JSON-LD',
      tent({ offers: offer('1,289.00'), gtin13: 4006381333931 }),
      {
        price: 1289,
        currency: 'EUR',
        gtin: '4006381333931',
        source: 'json-ld',
      },
    ],
    [
      'JSON-LD after the first MiB',
      `<!--${'x'.repeat(1_100_000)}-->${tent({ offers: offer(5) })}`,
      { price: 5 },
    ],
    [
      'broken JSON',
      script(
        '//<![CDATA[\n{"@type":"Product","name":"Tent","description":"two\nlines","offers":{"price":"5",},};\n//]]>',
      ),
      { price: 5 },
    ],
    [
      'a graph with references',
      jsonLd({
        '@graph': [
          { '@type': 'Product', name: 'Tent', offers: { '@id': '#o' } },
          { '@id': '#o', ...offer(5) },
        ],
      }),
      { price: 5 },
    ],
    [
      'priceSpecification',
      tent({
        offers: [
          {
            priceSpecification: [
              { ...offer(60), priceType: 'https://schema.org/ListPrice' },
              offer(45),
            ],
          },
        ],
      }),
      { price: 45, listPrice: 60, currency: 'EUR' },
    ],
    [
      'AggregateOffer',
      tent({ offers: { lowPrice: 5, highPrice: 9 } }),
      { price: 5, maxPrice: 9 },
    ],
    [
      'variants',
      tent({
        '@type': 'ProductGroup',
        hasVariant: [14, 12].map(price => ({
          '@type': 'Product',
          name: `Tent ${price}`,
          offers: offer(price),
        })),
      }),
      { price: 12, maxPrice: 14 },
    ],
    [
      'the variant that the page shows',
      `${tent({ offers: [offer(12), offer(14)] })}<p>14 €</p>`,
      { price: 14, maxPrice: undefined },
    ],
    [
      'a related product',
      tent({
        offers: offer(40),
        isRelatedTo: { '@type': 'Product', name: 'Peg', offers: offer(6) },
      }),
      { price: 40, maxPrice: undefined },
    ],
    [
      'a second product',
      tent({ name: 'Peg', offers: offer(6) }) + tent({ offers: offer(40) }),
      { price: 40 },
    ],
    [
      'three decimals',
      `${tent({ offers: offer('140.000') })}<p>140.00 EUR</p>`,
      { price: 140 },
    ],
    [
      'thousands with a point',
      `${tent({ offers: offer('140.000') })}<p>140.000 €</p>`,
      { price: 140000 },
    ],
    [
      'two spellings',
      `${tent({ offers: offer(2879.2) })}<p>2.879,20 €</p>`,
      { price: 2879.2 },
    ],
    [
      'a placeholder price',
      `${tent({
        offers: offer('0.00'),
      })}<p>Cart: 0.00 EUR</p><p>From 70.00 EUR</p>`,
      { price: 70, isFromPrice: true },
    ],
    [
      'a placeholder GTIN',
      tent({ offers: offer(5), gtin13: '0000000000000' }),
      { gtin: undefined },
    ],
    [
      'a GTIN with a wrong check digit',
      tent({ offers: offer(5), gtin13: '4006381333932' }),
      { gtin: undefined },
    ],
    [
      'entities',
      tent({ name: 'Tent &amp;amp; p&eacute;gs', offers: offer(5) }),
      { name: 'Tent & pégs' },
    ],
    [
      'sold out',
      tent({
        offers: { ...offer(5), availability: 'https://schema.org/SoldOut' },
      }),
      { availability: 'SoldOut' },
    ],
    [
      'a sale price only in the text',
      `${tent({
        offers: offer(100),
      })}<p><del>100.00 EUR</del> <ins>80.00 EUR</ins></p>`,
      { price: 80, listPrice: 100 },
    ],
    [
      'markup that contradicts the page',
      `${tent({ offers: offer(99) })}<p class="price">€89.00</p>`,
      { price: 89, source: 'text', doubt: expect.stringMatching(/differs/) },
    ],
    [
      'microdata',
      '<div itemscope itemtype="https://schema.org/Product"><p itemprop="offers" itemscope><b itemprop="price">11.00</b><meta itemprop="priceCurrency" content="EUR"></p></div>',
      { price: 11, currency: 'EUR', source: 'microdata' },
    ],
    [
      'RDFa',
      '<div typeof="schema:Product"><p property="schema:offers" typeof="schema:Offer"><b property="schema:price">11</b></p></div>',
      { price: 11 },
    ],
    [
      'Open Graph',
      '<meta property="product:price:amount" content="11,50"><meta property="product:price:currency" content="EUR">',
      { price: 11.5, currency: 'EUR', source: 'open-graph' },
    ],
    [
      'a visible price among other amounts',
      `<p>Free shipping over 50 €</p><p class="price"><span class="old">30 €</span> <span>19<sup>99</sup> €</span></p><p>Save 10 €</p>${TILES}`,
      { price: 19.99, listPrice: 30, source: 'text' },
    ],
    [
      'the lowest earlier price',
      '<p class="price">Lowest price in 30 days: 25 €</p><p class="price">20 €</p>',
      { price: 20 },
    ],
    [
      'a visible range',
      '<p class="price">€5 – €9</p>',
      { price: 5, maxPrice: 9 },
    ],
  ])('%s', (_, body, expected) => {
    const { kind, offers, excerpt } = extract(HEAD + body);
    expect({ kind, excerpt }).toEqual({ kind: 'product' });
    expect(offers).toHaveLength(1);
    for (const [field, value] of Object.entries({
      name: 'Tent',
      doubt: undefined,
      ...expected,
    })) {
      expect(Reflect.get(offers[0] ?? {}, field), field).toEqual(value);
    }
  });

  it.each([
    [
      'markup',
      '$5',
      '<meta property="og:price:amount" content="5"><meta property="og:price:currency" content="NZD">',
      'example',
      'NZD',
    ],
    [
      'a setting',
      '$5',
      '<script>shop = {"currency":"AUD"}</script>',
      'example',
      'AUD',
    ],
    [
      'a code in the text',
      '$5',
      '<footer>All prices in CAD</footer>',
      'example',
      'CAD',
    ],
    [
      'the domain before the language',
      '$5',
      '<html lang="en-US">',
      'com.au',
      'AUD',
    ],
    ['the language', '5 kr', '<html lang="sv">', 'example', 'SEK'],
    [
      'nothing',
      '$5',
      '<html lang="en"><footer>USD CAD</footer>',
      'example',
      undefined,
    ],
  ])('resolves a sign by %s', (_, price, hint, domain, currency) => {
    const [found] = extract(
      `${hint}${HEAD}<p>${price}</p>`,
      `https://shop.${domain}/`,
    ).offers;
    expect(found?.currency).toBe(currency);
    expect(found?.currencySign).toBe(currency ? undefined : '$');
  });
});

describe('pages with several offers', () => {
  it.each([
    [
      'tiles',
      `<h1>Kitchen</h1><ul><li><a href="?max=20">€0 – €20</a></ul>${TILES}`,
    ],
    [
      'a plain list',
      '<h1>Kitchen</h1><ul><li><a href="Stove">Stove</a> 44.90 EUR<li><a href="Mug">Mug</a> <s>25 EUR</s> 19.90 EUR</ul>',
    ],
    [
      'an ItemList',
      jsonLd({
        '@type': 'ItemList',
        itemListElement: Object.entries({ Stove: 44.9, Mug: 19.9 }).map(
          ([name, price]) => ({
            item: {
              '@type': 'Product',
              name,
              url: `/${name}`,
              offers: offer(price),
            },
          }),
        ),
      }),
    ],
  ])('reads a category of %s', (_, html) => {
    expect(extract(html)).toMatchObject({
      kind: 'category',
      offers: [
        {
          name: 'Stove',
          price: 44.9,
          currency: 'EUR',
          link: 'https://shop.example/Stove',
        },
        {
          name: 'Mug',
          price: 19.9,
          currency: 'EUR',
          link: 'https://shop.example/Mug',
        },
      ],
    });
  });

  it('reads a last page with a single tile as a category', () => {
    const html =
      '<h1>Shop</h1><article><a href="/mug"><img></a><div><h2><a href="/mug">Mug</a></h2>€19.90</div></article>';
    expect(extract(html)).toMatchObject({
      kind: 'category',
      offers: [{ name: 'Mug', price: 19.9 }],
    });
  });

  it('reads a category that is marked as one product', () => {
    const tiles = [1, 2, 3, 4, 5, 6].map(size =>
      tile(`Dome${size}`, `€${size}00`),
    );
    const { kind, offers } = extract(
      HEAD +
        tent({ offers: { lowPrice: 100, highPrice: 600 } }) +
        tiles.join(''),
    );
    expect([kind, offers.length]).toEqual(['category', 6]);
  });

  it('reads each plan with each of its periods', () => {
    const { kind, offers } = extract(`<h1>Pricing</h1>
      <section><h2>Starter</h2><p>$9 per month, or $90 per year</p></section>
      <div><p>Team</p><p>$20/user/mo billed annually, or $25/mo</p></div>`);
    expect(kind).toBe('plans');
    expect(
      offers.map(({ name, price, period }) => [name, price, period]),
    ).toEqual([
      ['Starter', 9, 'month'],
      ['Starter', 90, 'year'],
      ['Team', 25, 'month'],
    ]);
  });
});

describe('pages without an offer', () => {
  it.each([
    [
      'product',
      'a price that a script writes',
      `${HEAD}<p id="price"></p><script>price.append("€5")</script>`,
    ],
    [
      'product',
      'only prices of recommendations',
      `${HEAD}<button>Add to basket</button>${TILES}`,
    ],
    [
      'product',
      'markup only for another product',
      `${HEAD}<button>Add to cart</button>${tent({
        name: 'Peg',
        offers: offer(6),
      })}`,
    ],
    ['product', 'only a placeholder price', HEAD + tent({ offers: offer(0) })],
    [
      'product',
      'an amount with two readings',
      HEAD + tent({ offers: offer('1.299') }),
    ],
    [
      'other',
      'a shipping threshold',
      '<h1>Welcome</h1><p>Free shipping over 50 EUR</p>',
    ],
    ['other', 'shipping rates', '<h1>Shipping</h1><p>Germany: 4.90 EUR</p>'],
    [
      'other',
      'a blog post',
      '<h1>Our first year</h1><p>We started with 500 EUR and a sewing machine in the garage.</p>',
    ],
    [
      'other',
      'a captcha in a contact form',
      '<h1>Write to us</h1><form><input type="email">Are you a human?<input name="captcha"></form>',
    ],
    [
      'other',
      'a grid whose prices are apart from the names',
      '<h1>Pricing</h1><div><h2>Team</h2><h2>Company</h2><p>$9 per month</p><p>$29 per month</p></div>',
    ],
    [
      'bot-check',
      'a captcha',
      '<h1>Are you a human?</h1><form><input name="captcha"></form>',
    ],
    [
      'bot-check',
      'a browser check',
      '<title>Just a moment...</title><script src="/check.js"></script>',
    ],
    [
      'bot-check',
      'a refusal',
      '<title>Access Denied</title><p>Reference 18.4</p>',
    ],
  ])('is %s with %s', (kind, _, html) => {
    expect(extract(html)).toMatchObject({ kind, offers: [] });
  });

  it('has a limited excerpt that starts with the main content', () => {
    const { excerpt } = extract(
      `<p>Hello</p><nav>Menu</nav>${HEAD}<p>Ask <b>us</b></p><footer>Legal</footer>`,
    );
    expect(excerpt).toBe('Tent\nAsk us\nHello');
    expect(extract('<p>words</p>'.repeat(5000)).excerpt).toHaveLength(6000);
  });
});

describe('the other facts', () => {
  it('reads title, headings, links, forms, prices and JSON-LD', () => {
    const facts =
      extract(`<html lang="en"><title> A  shop\u202e </title><meta name="description" content="Things">
      ${tent({ offers: offer(1289) })}${script(
        '{broken',
      )}<style>.a{content:"€1"}</style><template><h2>€2</h2></template>
      <h1>Tent</h1><p>€1.289,00</p><a href="/x">in</a><a href="https://shop.example/y">too</a><a href="https://other.example">out</a>
      <form method="POST" action="/cart"><input name="sku"><button>Buy</button></form><img src="a.png">`);
    expect(facts).toMatchObject({
      title: 'A shop',
      description: 'Things',
      language: 'en',
      headings: [{ level: 1, text: 'Tent' }],
      links: { internal: 2, external: 1 },
      forms: [
        {
          action: '/cart',
          method: 'post',
          fields: [{ name: 'sku', type: 'input' }],
        },
      ],
      images: { total: 1, withoutText: 1 },
      prices: [{ amount: 1289, currency: 'EUR' }],
      products: [{ name: 'Tent', price: 1289, currency: 'EUR' }],
      jsonLdTypes: ['Product', 'Offer'],
      jsonLdErrors: 1,
    });
  });

  it('notes that only scripts would fill a page', () => {
    const facts = extract(
      '<div id="app"></div><script>app.innerHTML = "<h1>Hi</h1>"</script>',
    );
    expect(facts).toMatchObject({
      scriptOnly: true,
      headings: [],
      text: { characters: 0 },
    });
  });

  it.each([
    [
      'a BOM before the header',
      Buffer.from('\ufeff<title>é€</title>', 'utf16le'),
      'text/html; charset=utf-8',
    ],
    [
      'the header before a meta tag',
      Buffer.from('<meta charset="latin1"><title>é€</title>'),
      'text/html; charset=utf-8',
    ],
    [
      'a meta tag',
      Buffer.from(
        '<meta charset="iso-8859-15"><title>\xe9\xa4</title>',
        'latin1',
      ),
      'text/html',
    ],
    [
      'undeclared UTF-8',
      Buffer.from('<title>é€</title>€').subarray(0, -1),
      'text/html',
    ],
    [
      'undeclared windows-1252',
      Buffer.from('<title>\xe9\x80</title>', 'latin1'),
      'text/html',
    ],
  ])('decodes %s', (_, bytes, contentType) => {
    expect(extract(bytes, undefined, contentType).title).toBe('é€');
  });
});

describe('hostile pages', () => {
  it.each([
    ['no content', ''],
    ['digits', '1,'.repeat(200_000)],
    ['prices', TILES.repeat(5000)],
    [
      'a huge attribute',
      `<div class="${'old '.repeat(200_000)}">${'<p>$5</p>'.repeat(2000)}`,
    ],
    ['nested JSON', script('['.repeat(50_000))],
    [
      'JSON of the wrong shape',
      script(
        '[null,"x",{"@type":7},{"@type":"Product","name":{"a":1},"offers":{"price":-3}}]',
      ),
    ],
    [
      'a cycle of references',
      jsonLd({
        '@id': '#a',
        '@type': 'Product',
        offers: { '@id': '#a' },
        hasVariant: { '@id': '#a' },
      }),
    ],
    [
      'names from Object.prototype',
      '<p itemprop="__proto__ constructor">x</p><html lang="xx-!">',
    ],
  ])('gives small facts for %s', (_, html) => {
    expect(JSON.stringify(extract(html)).length).toBeLessThan(20_000);
  });

  it.each([
    ['<div>', /nested more than/],
    ['<svg/>', /SVG or MathML/],
  ])('refuses endless %s', (tag, message) => {
    expect(() => extract(tag.repeat(100_000))).toThrow(message);
  });

  it('reads nothing after the size limit', () => {
    const { headings } = extract(
      `<h1>Before</h1><!--${'x'.repeat(MAX_HTML_BYTES)}--><h1>After</h1>`,
    );
    expect(headings).toEqual([{ level: 1, text: 'Before' }]);
  });
});

describe('a price that only the text shows', () => {
  const BUY = '<button>Add to cart</button>';
  const STORY = `<p>${'Two poles and a light fly sheet make it quick to pitch. '.repeat(
    6,
  )}</p>`;

  it.each([
    [
      'an amount without tax',
      `<p class="price"><span class="price-old-live">61.00€</span></p><p class="price-tax">Brez DDV: <span>50.00€</span></p>${BUY}`,
    ],
    [
      "another seller's offer",
      `<div class="price">Hikers Ltd 48.00€</div><div class="price">61.00€</div>${BUY}`,
    ],
    [
      'a legend of loyalty points',
      `<p>Points: 4 (1 = 1€)</p><p><b>61.00€</b></p>${BUY}`,
    ],
    [
      'a recommended product',
      `<p>Peg set</p><p>9.00€</p>${STORY}<div class="buy"><span>61.00€</span></div>${BUY}`,
    ],
  ])('is right or doubtful beside %s', (_, body) => {
    const [found] = extract(HEAD + body).offers;
    expect(`${found?.price?.toFixed(2)} ${found?.doubt}`).toContain('61.00');
  });

  it.each([
    [
      'a struck price',
      '<del>61.00€</del> Heute: <span class="price">50.00€</span>',
    ],
    [
      'a class for the old price',
      '<span class="old-price">61.00€</span> <span class="price">50.00€</span>',
    ],
    ['shipping costs', '<p class="price">50.00€</p><p>Shipping: 4.90€</p>'],
  ])('has no doubt because of %s', (_, body) => {
    const [found] = extract(HEAD + body + BUY).offers;
    expect([found?.price, found?.doubt]).toEqual([50, undefined]);
  });

  it.each([
    ['It opens a large 3D CAD model on the train.', 'USD'],
    ['All of our prices are in CAD.', 'CAD'],
  ])(
    'takes its currency from "%s" only if that is about money',
    (text, currency) => {
      const html = `<html lang="en-US">${HEAD}<p class="price">$1299</p>${BUY}<p>${text}</p>`;
      expect(extract(html).offers).toMatchObject([{ currency }]);
    },
  );
});

it.each<[string, string, number, boolean]>([
  ['en-GB', '£3.355', 3.355, true],
  ['en-US', '$3.499', 3.499, true],
  ['en-US', '$25.000', 25_000, true],
  ['de', '1,799 €', 1799, true],
  ['de-CH', 'CHF 1.250', 1250, true],
  ['', '€4.125', 4125, true],
  ['en-GB', '£0.137', 0.137, false],
  ['en', 'KWD 0.500', 0.5, false],
  ['en-GB', '£3,355', 3355, false],
  ['de', '1.015 €', 1015, false],
  ['en', 'Rp 150.000', 150_000, false],
])(
  'reads three digits after a mark on a page in %s: %s',
  (language, text, price, hasDoubt) => {
    const [found] =
      extract(
        `<html lang="${language}">${HEAD}<p class="price">${text}</p><button>Add to cart</button>`,
      ).offers ?? [];
    expect([found?.price, found?.doubt !== undefined]).toEqual([
      price,
      hasDoubt,
    ]);
  },
);
