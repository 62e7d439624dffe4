import { splitWords } from './diffPassages';
import { indexHeadings, type Section } from './splitSections';

/** Bounds the search for the words that cards have in common at their end, such as a button. */
const MAX_OWN_WORDS = 100;

/**
 * Text without a heading, such as the footer, belongs to the section above it. If that becomes another one, the text
 * still stands where it stood. It is cut from both versions, so that no section seems to have gained or lost it.
 */
export function dropHandedOverText(
  before: readonly Section[],
  after: readonly Section[],
): [Section[], Section[]] {
  const [earlier, later] = [[...before], [...after]];
  const [inBefore, inAfter] = [indexHeadings(before), indexHeadings(after)];
  for (const [index, giver] of before.entries()) {
    const next = before[index + 1];
    const position =
      (next ? (inAfter.get(next.heading) ?? 0) : after.length) - 1;
    const taker = after[position];
    if (!taker || taker.heading === giver.heading) continue;
    const others = [
      after[inAfter.get(giver.heading) ?? -1],
      before[inBefore.get(taker.heading) ?? -1],
    ].filter(section => section !== undefined);
    const [other] = others;
    // Between reordered cards, the text is more likely a feature that has moved to another card.
    if (!other || (others.length === 2 && next?.level === giver.level))
      continue;
    const count = countHandedOverWords(giver, taker, other);
    if (count === 0) continue;
    earlier[index] = dropLastWords(giver, count);
    later[position] = dropLastWords(taker, count);
  }
  return [earlier, later];
}

/** The common end of both sections, without what `other`, a version of one of them, has kept of it. */
function countHandedOverWords(
  giver: Section,
  taker: Section,
  other: Section,
): number {
  const [given, taken] = [splitWords(giver.text), splitWords(taker.text)];
  let common = 0;
  while (
    common < Math.min(given.length, taken.length) - 1 &&
    given.at(-1 - common) === taken.at(-1 - common)
  )
    common += 1;
  const end = given.slice(given.length - common);
  if (`${other.text} `.endsWith(end.join(''))) return 0;
  let kept = Math.min(common, MAX_OWN_WORDS);
  while (!`${other.text} `.endsWith(end.slice(0, kept).join(''))) kept -= 1;
  return common - kept;
}

function dropLastWords(section: Section, count: number): Section {
  const text = splitWords(section.text).slice(0, -count).join('').trimEnd();
  return { ...section, text: text.replace(/ [—·]$/, '') };
}
