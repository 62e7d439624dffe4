import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const END_LENGTH = 20;
/** Of the ends, and around each part that is kept between them. */
const CONTEXT_LENGTH = 7;
const MAX_PARTS = 3;

type Range = readonly [start: number, end: number];

/**
 * Keeps both ends of a long value, the `words` of a search in it, and the places where it begins to differ from the
 * `others`. The words must be search texts.
 */
export function shortenValue(
  value: string,
  others: readonly string[],
  words: readonly string[] = [],
): string {
  if (value.length <= 2 * END_LENGTH + 1) return value;
  const text = trimLines(value);
  const { length } = text;
  const parts = [
    ...findWords(text, words),
    ...findDifferences(text, others.map(trimLines)),
  ].slice(0, MAX_PARTS);
  const isAtAnEnd = ([start, end]: Range) =>
    end <= END_LENGTH || start >= length - END_LENGTH;
  if (parts.every(isAtAnEnd))
    return keepRanges(text, [
      [0, END_LENGTH],
      [length - END_LENGTH, length],
    ]);
  return keepRanges(text, [
    [0, CONTEXT_LENGTH],
    ...parts.map(([start, end]): Range => [
      start - CONTEXT_LENGTH,
      end + CONTEXT_LENGTH,
    ]),
    [length - CONTEXT_LENGTH, length],
  ]);
}

/** Without its middle, a text of several lines would look like one with a stray line end. */
function trimLines(value: string): string {
  return value.trim().includes('\n') ? value.trim() : value;
}

function findWords(text: string, words: readonly string[]): Range[] {
  if (words.length === 0) return [];
  // A character can become none or several, such as an accent or ß.
  const letters = text.split('').map(toSearchText);
  const origins = letters.flatMap((each, index) =>
    each.split('').map(() => index),
  );
  const searched = letters.join('');
  return words.flatMap((word): Range[] => {
    const index = searched.indexOf(word);
    const [start, last] = [origins[index], origins[index + word.length - 1]];
    return start === undefined || last === undefined ? [] : [[start, last + 1]];
  });
}

/** The last place first, because it tells the text from the most similar one. */
function findDifferences(text: string, others: readonly string[]): Range[] {
  const starts = others
    .filter(other => other !== text)
    .map(other => {
      let index = 0;
      while (text[index] === other[index]) index += 1;
      return index;
    });
  return [...new Set(starts)]
    .sort((a, b) => b - a)
    .map(start => [start, start + CONTEXT_LENGTH]);
}

function keepRanges(text: string, ranges: readonly Range[]): string {
  let [kept, position] = ['', 0];
  for (const [start, end] of [...ranges].sort(([a], [b]) => a - b)) {
    kept +=
      start > position + 1
        ? `…${text.slice(start, end)}`
        : text.slice(position, end);
    position = Math.max(position, end);
  }
  // A cut can split a surrogate pair.
  return kept.replace(/\p{Surrogate}/gu, '');
}
