import type { ProposedAction } from './api';

/** An exact amount of money: a decimal string such as `1037.5`, and a currency such as `EUR`. @public */
export type Money = { value: string; currency: string };

/** Only a number. Python writes decimals as `9000.00` and `1E-8`. */
const NUMBER = /^(-?\d{1,30})(?:\.(\d+))?(?:e([-+]?\d{1,2}))?$/i;
/** Browsers show at most so many decimals. */
const PLACES = 20;
/** The portal's mails contain the currency, so it can't be a link. */
const CURRENCY = /^[\p{L}\p{Sc}]{1,10}$/u;

/** The value in units of the last place. Binary fractions would add up to e.g. 0.30000000000000004. */
type Amount = { units: bigint; currency: string };

/** Reads the parameter `amount`, and `currency` or `currency_code` beside it. Undefined if there is no amount. */
function readAmount(
  parameters: ProposedAction['parameters'] = {},
): Amount | 'noCurrency' | 'unreadable' | undefined {
  const { amount, currency, currency_code: code } = parameters;
  if (amount === undefined)
    return hasInnerAmount(parameters) ? 'unreadable' : undefined;
  const codes = [currency, code]
    .filter(Boolean)
    .map(each => (typeof each === 'string' ? each.toUpperCase() : ''));
  const [first, other = first] = codes;
  if (first === undefined) return 'noCurrency';
  const units = unitsOf(amount);
  return units === undefined || first !== other || !CURRENCY.test(first)
    ? 'unreadable'
    : { units, currency: first };
}

/** Nobody knows if the amounts in a list of lines belong to a sum. */
function hasInnerAmount(value: object): boolean {
  return Object.values(value).some(
    inner =>
      typeof inner === 'object' &&
      inner !== null &&
      (('amount' in inner &&
        ('currency' in inner || 'currency_code' in inner)) ||
        hasInnerAmount(inner)),
  );
}

function unitsOf(amount: unknown): bigint | undefined {
  if (typeof amount !== 'number' && typeof amount !== 'string')
    return undefined;
  const [, whole, fraction = '', exponent = '0'] =
    NUMBER.exec(String(amount)) ?? [];
  const missing = PLACES - fraction.length + Number(exponent);
  return whole === undefined || missing < 0
    ? undefined
    : BigInt(whole + fraction) * 10n ** BigInt(missing);
}

function textOf(units: bigint): string {
  const digits = String(units)
    .replace('-', '')
    .padStart(PLACES + 1, '0');
  const fraction = digits.slice(-PLACES).replace(/0+$/, '');
  const sign = units < 0n ? '-' : '';
  return `${sign}${digits.slice(0, -PLACES)}${fraction && `.${fraction}`}`;
}

/**
 * Adds up the money in the actions that an agent proposes, by currency, from their `amount` and `currency` (or
 * `currency_code`) parameters. If any amount can't be read, `sums` is empty and `unreadable` counts those amounts. If
 * no amount has a currency, they aren't treated as money, and are neither added nor counted.
 * @public
 */
export function addAmounts(
  actions: ReadonlyArray<Pick<ProposedAction, 'parameters'>>,
): { sums: readonly Money[]; unreadable: number } {
  const amounts = actions.flatMap(one => readAmount(one.parameters) ?? []);
  const isMoney = amounts.some(one => one !== 'noCurrency');
  const sums = new Map<string, bigint>();
  let unreadable = 0;
  for (const one of isMoney ? amounts : []) {
    if (typeof one === 'string') unreadable += 1;
    else sums.set(one.currency, (sums.get(one.currency) ?? 0n) + one.units);
  }
  return {
    sums: [...(unreadable > 0 ? [] : sums)].map(([currency, units]) => ({
      value: textOf(units),
      currency,
    })),
    unreadable,
  };
}

/** Formats an amount with at least its currency's usual decimals, for example "1,037.50 EUR". Never rounds. @public */
export function formatMoney(
  { value, currency }: Money,
  locale: string,
): string {
  const { minimumFractionDigits } = new Intl.NumberFormat(
    locale,
    /^[A-Z]{3}$/.test(currency) ? { style: 'currency', currency } : {},
  ).resolvedOptions();
  const text = new Intl.NumberFormat(locale, {
    minimumFractionDigits,
    maximumFractionDigits: PLACES,
  })
    // As a text, because a number would lose digits.
    .format(value as `${number}`);
  return `${text} ${currency}`;
}
