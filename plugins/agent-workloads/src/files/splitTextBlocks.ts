const LINES = 500;

/** Splits a text into blocks of whole lines. */
export function splitTextBlocks(
  text: string,
): { text: string; lines: number }[] {
  const lines = text.split('\n');
  return Array.from({ length: Math.ceil(lines.length / LINES) }, (_, index) => {
    const block = lines.slice(index * LINES, (index + 1) * LINES);
    return { text: block.join('\n'), lines: block.length };
  });
}
