/**
 * The mask can't recognize a part of a secret. So where a text was cut before it was masked, the rest of that line is
 * dropped. Of a long line, it is this many characters and the rest of the word.
 */
const MARGIN = 1024;
const WORD_END = /[\t\n\r "'&,;]/;

/** What can be shown of the masked text before a cut. */
export function trimBeforeCut(masked: string): string {
  const lineEnd = masked.lastIndexOf('\n');
  let end = Math.max(0, lineEnd, masked.length - MARGIN);
  const limit = Math.max(0, end - MARGIN);
  // The mask recognizes a longer token by its start.
  while (end > limit && !WORD_END.test(masked.charAt(end))) end -= 1;
  return masked.slice(0, end);
}

/** What can be shown of the masked text after a cut. */
export function trimAfterCut(masked: string): string {
  const lineEnd = masked.slice(0, MARGIN).search(/[\r\n]/);
  if (lineEnd >= 0) return masked.slice(lineEnd + 1);
  const wordEnd = masked.slice(MARGIN).search(WORD_END);
  return wordEnd < 0 ? '' : masked.slice(MARGIN + wordEnd + 1);
}
