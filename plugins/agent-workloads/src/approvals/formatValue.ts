import { stringifyValue } from '../gate/proposal/parameters';

/** Without a comma, quote or bracket, and with only single spaces between visible characters. */
const WORDS = /^[^\s\p{C},"[\]{}]+( [^\s\p{C},"[\]{}]+)*$/u;

const isPlain = (item: unknown): boolean =>
  ['string', 'number', 'boolean'].includes(typeof item) &&
  WORDS.test(String(item));

/** A parameter's value in a row. A list is separated by commas if that shows where each item ends, and is JSON otherwise. */
export function formatValue(value: unknown): string {
  return Array.isArray(value) && value.length > 0 && value.every(isPlain)
    ? value.join(', ')
    : stringifyValue(value);
}
