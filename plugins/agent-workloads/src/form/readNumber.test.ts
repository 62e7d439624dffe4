import { readNumber } from './readNumber';

it.each([
  ['12', 12],
  ['-3', -3],
  ['\u22123', -3],
  ['0.5', 0.5],
  ['.5', 0.5],
  ['12,50', 12.5],
  ['12.50', 12.5],
  ['12,50 €', 12.5],
  ['€12.50', 12.5],
  ['EUR 12,50', 12.5],
  ['12.50 USD', 12.5],
  ['1.250,00', 1250],
  ['1,250.00', 1250],
  ['1.250.000', 1_250_000],
  ['12,34,567.50', 1_234_567.5],
  ['1 250,5', 1250.5],
  ['1\u202f250,5', 1250.5],
  ["1'250.50", 1250.5],
  ['0,125', 0.125],
  ['1.2500', 1.25],
  ['1e3', 1000],
  ['١٢٫٥', 12.5],
  ['１２', 12],
])('reads %s as %d', (typed, number) => {
  expect(readNumber(typed)).toEqual({ number });
});

it.each([
  ['1.250', ['1250', '1.2500']],
  ['1,250', ['1250', '1.2500']],
  ['-48,200', ['-48200', '-48.2000']],
])(
  'does not choose between the two numbers that %s can mean',
  (typed, both) => {
    expect(readNumber(typed)).toEqual({ ambiguous: both });
    expect(both.map(one => readNumber(one))).toEqual(
      both.map(one => ({ number: Number(one) })),
    );
  },
);

it.each([
  '',
  ' ',
  '-',
  'ten',
  '12 apples',
  '1,2,3',
  '1.25.00',
  '1,250,00',
  '12 34',
  '1.250,000,5',
  'NaN',
  'Infinity',
  '0x10',
])('does not guess what %j means', typed => {
  expect(readNumber(typed)).toEqual({ unclear: true });
});

it('says if a number has more digits than JavaScript keeps', () => {
  expect(readNumber('12345678901234567890')).toEqual({ tooLong: true });
});
