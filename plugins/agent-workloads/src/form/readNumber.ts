/** The result of parsing a number that a user typed. */
export type ParsedNumber =
  | { number: number }
  | { ambiguous: [string, string] }
  | { tooLong: true }
  | { unclear: true };

const UNCLEAR: ParsedNumber = { unclear: true };
/** Arabic and Persian digits and signs. */
const EASTERN = /[\u0660-\u0669\u06f0-\u06f9\u066b\u066c]/g;

/**
 * Reads a number as people write it in different languages: `12,50`, `1.250,00`, `1,250.00 €`, `1’250.5`. A single
 * point or comma before three digits can mean two numbers, so the caller must ask.
 */
export function readNumber(typed: string): ParsedNumber {
  const text = typed
    .normalize('NFKC')
    .replace(EASTERN, toWesternDigit)
    .replace(/[\u2212\u2013]/g, '-')
    .replace(/^\s*(\p{Sc}|[A-Z]{3}\s)\s*|\s*(\p{Sc}|\s[A-Z]{3})\s*$/gu, '')
    .trim();
  if (/^[-+]?\d+(\.\d+)?e[-+]?\d+$/i.test(text)) return toExactNumber(text);
  const [, sign = '', digits = ''] = /^([-+]?)\s*(.*)$/s.exec(text) ?? [];
  const plain = stripGroupSeparators(digits);
  if (plain === undefined) return UNCLEAR;
  const separators = plain.replace(/\d/g, '');
  if (separators === '') return toExactNumber(sign + plain);
  const last = separators.slice(-1);
  const [whole = '', fraction = ''] = splitAtLast(plain, last);
  if (separators.length === 1) {
    if (/^[1-9]\d{0,2}$/.test(whole) && fraction.length === 3)
      return {
        ambiguous: [
          `${sign}${whole}${fraction}`,
          `${sign}${whole}.${fraction}0`,
        ],
      };
    return toExactNumber(`${sign}${whole || '0'}.${fraction || '0'}`);
  }
  // The same sign several times groups digits. If there are two signs, the last one begins the fraction.
  const grouping = separators.charAt(0);
  if (separators === grouping.repeat(separators.length))
    return isGrouped(plain, grouping)
      ? toExactNumber(sign + plain.split(grouping).join(''))
      : UNCLEAR;
  return separators === grouping.repeat(separators.length - 1) + last &&
    isGrouped(whole, grouping)
    ? toExactNumber(
        `${sign}${whole.split(grouping).join('')}.${fraction || '0'}`,
      )
    : UNCLEAR;
}

function toWesternDigit(character: string): string {
  if (character === '\u066b') return '.';
  return character === '\u066c'
    ? "'"
    : String((character.codePointAt(0) ?? 0) % 16);
}

/** Removes spaces and apostrophes between groups of digits. Undefined if they are elsewhere, or if there is a letter. */
function stripGroupSeparators(text: string): string | undefined {
  if (!/^[\d.,]*\d[\d.,]*$/.test(text.replace(/[\s'’]/g, ''))) return undefined;
  const [whole = '', ...rest] = text.split(/(?=[.,])/);
  const gap = /[\s'’]/;
  if (rest.some(part => gap.test(part))) return undefined;
  return gap.test(whole) && !/^\d{1,3}([\s'’]\d{3})+$/.test(whole)
    ? undefined
    : text.replace(/[\s'’]/g, '');
}

function splitAtLast(text: string, mark: string): [string, string] {
  const at = text.lastIndexOf(mark);
  return [text.slice(0, at), text.slice(at + 1)];
}

/** Groups have three digits, in India also two. */
function isGrouped(text: string, mark: string): boolean {
  const [first = '', ...groups] = text.split(mark);
  const end = groups[groups.length - 1] ?? '';
  return (
    /^\d{1,3}$/.test(first) &&
    /^\d{3}$/.test(end) &&
    groups.every(({ length }) => length === 2 || length === 3)
  );
}

/** Rejects numbers that would lose precision. */
function toExactNumber(text: string): ParsedNumber {
  const number = Number(text);
  const digits = text.replace(/e.*$/i, '').replace(/[^\d]/g, '');
  const significant = digits.replace(/^0+/, '').replace(/0+$/, '');
  return Number.isFinite(number) && significant.length <= 15
    ? { number }
    : { tooLong: true };
}
