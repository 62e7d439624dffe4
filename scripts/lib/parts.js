'use strict';
/** Splits a long suite into numbered parts, which can run at different times or on different machines. */

/**
 * Reads the value of `--part`. Without one, the whole suite is the only part.
 * @param {string} [text]
 * @returns {{ number: number, count: number }}
 */
function readPart(text = '1/1') {
  const [, number, count] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? [];
  if (!(number >= 1 && number <= count))
    throw new Error(
      `There is no part "${text}". Write --part 2/4 for the second of four parts.`,
    );
  return { number, count };
}

/**
 * Deals the items out in turn, because neighbors take about equally long.
 * @template T
 * @param {T[]} items in the same order for every part
 * @param {{ number: number, count: number }} part
 * @returns {T[]}
 */
function takePart(items, { number, count }) {
  if (count > items.length)
    throw new Error(
      `Can't split into ${count} parts. Use at most ${items.length}, so that none is empty.`,
    );
  return items.filter((_, index) => index % count === number - 1);
}

module.exports = { readPart, takePart };
