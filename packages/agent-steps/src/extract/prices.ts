import type { Price } from '../model/pageFacts';
import { currenciesOf, isWordLike } from './currencies';

export interface LocatedPrice extends Price {
  start: number;
  end: number;
}

interface Sign {
  text: string;
  /** How far it is from the number: 0 touches it, and 3 is on another line. */
  gap: number;
  /** The end of the sign that faces away from the number. */
  edge: number;
}

const NUMBER =
  /(?<!\d|[\d\s$][.,]|^[.,])(?:0[.,]\d{3,4}|[1-9]\d{0,2}(?:(?:[.,'’ \u00a0\u202f]\d{3}){1,3}|(?:,\d\d){1,3},\d{3})|\d{1,9})(?:\t?[.,]\t?\d\d|[.,]\d|[.,] \d\d(?= ?(?:€|\p{L}{1,3})?(?:[\t\n]|$))|[.,][-–]{1,2})?(?![.,]?\d)/gu;
const SIGN = String.raw`(?:[A-Z]{1,3} ?)?\p{Sc}[A-Z]?(?![A-Z])|\p{Sc}|S\/\.?|[元円원]|[\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Arabic}\p{sc=Thai}]{1,7}(?:\.\p{Ll}{1,3}(?!\p{L}))?\.?`;
const SIGN_BEFORE = new RegExp(
  String.raw`(?<![a-zà-žа-я])(${SIGN})(\s?)$|(\p{Sc})(\s?)$`,
  'iu',
);
const SIGN_AFTER = new RegExp(String.raw`^(\s?)(${SIGN})`, 'u');
/** "€2B" and "$3 million" are not the amounts 2 and 3. */
const MAGNITUDE =
  /^(?:[kKmMBT]|MM|[ \u00a0]?(?:[bm]n|Mio|Mrd|(?:[mMbB]|[tT]r)illi(?:on|ard)\p{L}*))(?![\p{L}\p{N}])/u;
const MAX_TEXT = 500_000;

/** Amounts with a currency sign or code, in the order of the text. */
export function findPrices(text: string, limit = 100): Price[] {
  return locatePrices(text, limit).map(({ start, end, ...price }) => price);
}

export function locatePrices(fullText: string, limit: number): LocatedPrice[] {
  const text = fullText.slice(0, MAX_TEXT);
  const numbers = [...text.matchAll(NUMBER)].map(({ 0: digits, index }) => ({
    digits,
    start: index,
    end: index + digits.length,
    before: findSignBefore(text, index, digits),
    after: findSignAfter(text, index + digits.length, digits),
  }));
  const found: LocatedPrice[] = [];
  let consumed = 0;
  for (const [index, number] of numbers.entries()) {
    if (found.length >= limit) break;
    if (number.start < consumed) continue;
    if (MAGNITUDE.test(text.slice(number.end, number.end + 14))) continue;
    const next = numbers[index + 1];
    let { before, after, digits } = number;
    if (before && before.edge < consumed) before = undefined;
    let end = after?.edge ?? number.end;
    // A sign between two numbers belongs to one of them, except in "19€99".
    if (after && next?.before && next.before.edge < after.edge) {
      const isCents = /^\d+\t?€\t?\d\d$/.test(
        text.slice(number.start, next.end),
      );
      const lead = next.before.gap - after.gap;
      if (
        isCents &&
        lead >= 0 &&
        !before &&
        !next.after &&
        text[next.end] !== '%'
      ) {
        digits += `.${next.digits}`;
        end = next.end;
      } else if (before || lead < 0 || (lead === 0 && !next.after)) {
        after = undefined;
      }
    }
    // Of two signs, the second only counts if it explains the first, as in "$20 CAD".
    if (before && after) {
      const [code = ''] = currenciesOf(after.text);
      const explains =
        code === after.text && currenciesOf(before.text).includes(code);
      if (after.gap < before.gap && before.gap === 3) before = undefined;
      else if (!explains || after.gap === 3) after = undefined;
    }
    // In "5,00 – 8,00 €", both ends share the sign.
    const isRangeStart =
      next &&
      !next.before &&
      /^\S+[.,]\d\d\s?[-–]\s?$/.test(
        text.slice(number.start, Math.min(next.start, number.end + 4)),
      );
    const sign = (after ?? before ?? (isRangeStart ? next.after : undefined))
      ?.text;
    const [currency, ...others] = currenciesOf(sign ?? '');
    const amount = readAmount(digits, currency);
    if (sign === undefined || amount === undefined) continue;
    const start = before?.edge ?? number.start;
    consumed = after ? end : number.end;

    found.push({
      text: text.slice(start, consumed).replace(/\s/g, ' '),
      amount,
      ...(others.length === 0 ? { currency } : { sign }),
      start,
      end: consumed,
    });
  }
  return found;
}

/** Dinars and rials have three decimals. */
function readAmount(digits: string, currency = ''): number | undefined {
  const amount = parseAmount(digits.replace(/[.,][-–]+$/, ''));
  const hasMils = /^(TND[.,]|(BHD|JOD|KWD|OMR)\.)\d{3}$/.test(
    currency + digits.slice(-4),
  );
  return amount && amount >= 1 && hasMils ? amount / 1000 : amount;
}

function findSignBefore(
  text: string,
  at: number,
  digits: string,
): Sign | undefined {
  const match = SIGN_BEFORE.exec(text.slice(Math.max(0, at - 10), at));
  if (!match) return undefined;
  const space = match[2] ?? match[4] ?? '';
  const whole = match[1] ?? match[3] ?? '';
  // A part number such as "BS83B04" is no price.
  if (
    /\p{L}$/u.test(whole + space) &&
    /[A-Z]/.test(text[at + digits.length] ?? '')
  )
    return undefined;
  // In "NOW $5", only the last character is the sign.
  const sign = [whole, whole.match(/\p{Sc}$/u)?.[0]].find(candidate =>
    isSign(candidate, space, digits),
  );
  return sign
    ? { text: sign, gap: gapOf(space), edge: at - space.length - sign.length }
    : undefined;
}

function findSignAfter(
  text: string,
  at: number,
  digits: string,
): Sign | undefined {
  const [, space = '', whole = ''] =
    SIGN_AFTER.exec(text.slice(at, at + 12)) ?? [];
  // A full stop after a code ends the sentence.
  const sign = [
    whole.replace(/(?<=[A-Z]{3})\.$/, ''),
    whole.match(/^\p{Sc}/u)?.[0],
  ].find(candidate => isSign(candidate, space, digits));
  return sign
    ? { text: sign, gap: gapOf(space), edge: at + space.length + sign.length }
    : undefined;
}

function isSign(
  sign: string | undefined,
  space: string,
  digits: string,
): boolean {
  if (!sign || currenciesOf(sign).length === 0) return false;
  return !isWordLike(sign) || (space !== '\n' && /\D\d\d/.test(digits));
}

function gapOf(space: string): number {
  return { '': 0, '\t': 2, '\n': 3 }[space] ?? 1;
}

/** Reads `1,234.50`, `1.234,50`, `1 234,50` and `1234.5`. Three digits after a mark are thousands, except after a zero. */
export function parseAmount(text: string): number | undefined {
  const digits = text.replace(/['’\s]/g, '');
  const decimals = /(?<=[.,])\d{1,2}$|(?<=^0[.,])\d{3,4}$/.exec(digits)?.[0];
  const whole = (
    decimals === undefined ? digits : digits.slice(0, -decimals.length - 1)
  ).replace(/[.,]/g, '');
  if (!/^\d{1,12}$/.test(whole)) {
    return undefined;
  }
  return Number(decimals === undefined ? whole : `${whole}.${decimals}`);
}
