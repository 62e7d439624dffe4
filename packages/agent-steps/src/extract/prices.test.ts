import { describe, expect, it } from 'vitest';
import { findPrices, parseAmount } from './prices';

describe('parseAmount', () => {
  it.each([
    ['1,234.50', 1234.5],
    ['1.234,50', 1234.5],
    ['1 234,50', 1234.5],
    ["1'234.50", 1234.5],
    ['1.234.567', 1234567],
    ['1,234', 1234],
    ['89.9', 89.9],
    ['0', 0],
    ['free', undefined],
    ['-5', undefined],
  ])('%s means %s', (text, amount) => expect(parseAmount(text)).toBe(amount));
});

describe('findPrices', () => {
  it.each([
    ['€289.00 and 19,90 €', ['289 EUR', '19.9 EUR']],
    ['USD 12 or 12.50 CHF.', ['12 USD', '12.5 CHF']],
    [
      '1 299 Kč, 45,00 zł, 990 руб., ₹1,24,401',
      ['1299 CZK', '45 PLN', '990 руб.', '124401 INR'],
    ],
    ['R$ 49,90, NT$99, 1,980円', ['49.9 BRL', '99 TWD', '1980 JPY']],
    ['NOW $1,299.00, or 249 kr', ['1299 $', '249 kr']],
    ['1 159,500 TND or KWD 4.250', ['1159.5 TND', '4.25 KWD']],
    ['€2B+ processed, $1.5 million saved, £70k', []],
    ['$20 M, €9m², 5Kč', ['20 $', '9 EUR', '5 CZK']],
    ['$20 CAD', ['20 CAD']],
    ['19€99 and CHF 20.–', ['19.99 EUR', '20 CHF']],
    ['Rated 4.5 $19', ['19 $']],
    ['19,99 € 24,99 €', ['19.99 EUR', '24.99 EUR']],
    ['5,00 – 8,00 €', ['5 EUR', '8 EUR']],
    ['Weight 1289 g, 6 ft, article 4711, TRY 30 days, AMD 5600', []],
  ])('reads %j', (text, expected) => {
    const found = findPrices(text).map(
      ({ amount, currency, sign }) => `${amount} ${currency ?? sign}`,
    );
    expect(found).toEqual(expected);
  });

  it('keeps the text of a price', () => {
    expect(findPrices('only $ 5 today')).toEqual([
      { text: '$ 5', amount: 5, sign: '$' },
    ]);
  });
});
