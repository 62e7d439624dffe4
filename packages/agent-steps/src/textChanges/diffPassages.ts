import { diffArrays } from 'diff';
import type { Passage } from '../model/textChanges';

/** Bounds the work. Unlike a timeout, it gives the same result in every try of a step. */
const MAX_EDITS = 300;
const CONTEXT_WORDS = 12;
/** Edits that are closer than this read better as one. */
const MIN_GAP_WORDS = 6;

/** These scripts have no spaces, so each character counts as a word. */
const UNSPACED = '\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}\\p{sc=Thai}';
const WORD = new RegExp(`(?:[${UNSPACED}]|[^ ${UNSPACED}]{1,60}) ?`, 'gu');

interface Part {
  value: string[];
  added?: boolean;
  removed?: boolean;
}

/** Each word keeps the space after it. */
export function splitWords(text: string): string[] {
  return `${text} `.match(WORD) ?? [];
}

/** The places where two texts differ, word by word. */
export function diffPassages(before: string, after: string): Passage[] {
  const [earlier, later] = [splitWords(before), splitWords(after)];
  const parts: Part[] =
    diffArrays(earlier, later, { maxEditLength: MAX_EDITS }) ??
    replaceMiddle(earlier, later);
  const passages: Passage[] = [];
  let prefix = '';
  let open: Passage | undefined;
  for (const [index, { value, added, removed }] of parts.entries()) {
    const isShortGap =
      open && value.length < MIN_GAP_WORDS && index < parts.length - 1;
    if (added || removed || isShortGap) {
      if (!open) {
        open = { prefix, removed: '', added: '', suffix: '' };
        passages.push(open);
      }
      if (!added) open.removed += value.join('');
      if (!removed) open.added += value.join('');
    } else {
      const more = open || value.length > CONTEXT_WORDS ? '… ' : '';
      // No word is shown twice. The next edit has priority, because a label precedes its value.
      const reserved = index < parts.length - 1 ? CONTEXT_WORDS : 0;
      const length = Math.min(
        CONTEXT_WORDS,
        Math.max(value.length - reserved, 0),
      );
      if (open)
        open.suffix =
          value.slice(0, length).join('') + (length < value.length ? '… ' : '');
      open = undefined;
      prefix = more + value.slice(-CONTEXT_WORDS).join('');
    }
  }
  return passages;
}

/** For a rewritten text: everything between the common start and the common end is one edit. */
function replaceMiddle(before: string[], after: string[]): Part[] {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start += 1;
  let end = 0;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end))
    end += 1;
  return [
    { value: before.slice(0, start) },
    { value: before.slice(start, before.length - end), removed: true },
    { value: after.slice(start, after.length - end), added: true },
    { value: after.slice(after.length - end) },
  ];
}
