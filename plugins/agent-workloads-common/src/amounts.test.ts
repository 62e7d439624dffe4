import { addAmounts, formatMoney, type Money } from './amounts';

const eur = (amount: unknown) => ({ amount, currency: 'EUR' });
const sumsOf = (parameters: readonly object[]) => {
  const actions = parameters.map(each => ({ parameters: { ...each } }));
  const { sums, unreadable } = addAmounts(actions);
  const texts = sums.map(({ value, currency }) => `${value} ${currency}`);
  return texts.join(' + ') || unreadable;
};

describe('addAmounts', () => {
  it.each<[string, object[], string]>([
    ['texts', [eur(20), eur(45.5), eur('9000.00')], '9065.5 EUR'],
    ['cents', [eur(0.1), eur(0.2)], '0.3 EUR'],
    [
      'long numbers',
      [eur('90071992547409931.01'), eur(1)],
      '90071992547409932.01 EUR',
    ],
    ['small numbers', [eur(2e-8), eur('1E-8')], '0.00000003 EUR'],
    ['large numbers', [eur(1e21), eur('1E+2')], '1000000000000000000100 EUR'],
    ['credits', [eur(-0.5), eur(0.25)], '-0.25 EUR'],
    ['one action', [eur(4800)], '4800 EUR'],
    ['actions without an amount', [eur(1), {}, { port: 8080 }], '1 EUR'],
    [
      'each currency, also as `currency_code`',
      [
        { amount: 20, currency_code: 'EUR' },
        { amount: 5000, currency_code: 'JPY' },
        { amount: 45, currency: 'eur', currency_code: 'EUR' },
      ],
      '65 EUR + 5000 JPY',
    ],
    ['signs of currencies', [{ amount: 1, currency: '€' }], '1 €'],
  ])('adds up %s', (_, parameters, sum) => {
    expect(sumsOf(parameters)).toBe(sum);
  });

  it.each([
    null,
    true,
    false,
    [5],
    { value: 5 },
    '',
    ' ',
    'NaN',
    '0x10',
    '9,000.00',
    '900 EUR',
    '9 000',
    `1e-${'9'.repeat(9)}`,
  ])('has no sum if one amount is %j', amount => {
    expect(sumsOf([eur(20), eur(amount), eur(amount)])).toBe(2);
  });

  it.each([
    ['is missing', {}],
    ['is a list', { currency: ['EUR'] }],
    ['is a link', { currency: 'evil.test' }],
    ['has two codes', { currency: 'EUR', currency_code: 'JPY' }],
  ])('has no sum if one currency %s', (_, currency) => {
    expect(sumsOf([eur(20), { amount: 9000, ...currency }])).toBe(1);
  });

  it('has no sum if an action has only amounts within other parameters', () => {
    const lines = [{ amount: 5000, currency: 'EUR' }];
    expect(
      sumsOf([eur(100), { lines }, { order: { payment: eur(700) } }]),
    ).toBe(2);
    expect(sumsOf([{ ...eur(5000), lines }])).toBe('5000 EUR');
  });

  it.each<[string, object]>([
    ['ports', { port: 8080, cpuPercent: 80 }],
    ['prices of products', { price: 5, currency: 'EUR' }],
    ['amounts without a currency', { amount: 5 }],
  ])('does not add up %s', (_, parameters) => {
    expect(sumsOf([parameters, parameters])).toBe(0);
  });
});

it.each<[Money, string, string]>([
  [{ value: '1037.5', currency: 'EUR' }, 'en', '1,037.50 EUR'],
  [{ value: '1037.5', currency: 'EUR' }, 'de', '1.037,50 EUR'],
  [{ value: '900', currency: 'JPY' }, 'en', '900 JPY'],
  [{ value: '0.125', currency: 'USD' }, 'en', '0.125 USD'],
  [{ value: '12', currency: '€' }, 'en', '12 €'],
  [
    { value: '90071992547409931.01', currency: 'EUR' },
    'en',
    '90,071,992,547,409,931.01 EUR',
  ],
])('says %j in %s as %s', (money, locale, words) => {
  expect(formatMoney(money, locale)).toBe(words);
});
