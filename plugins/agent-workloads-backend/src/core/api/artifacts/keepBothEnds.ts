/** A cut moves at most this far to fall between lines. */
const MAX_SHIFT = 1024;

/** Replaces the middle of a text that is too long by a marker. Plans and test reports end with their summary. */
export function keepBothEnds(text: string, limit: number): string {
  if (text.length <= limit) return text;
  const half = Math.floor(limit / 2);
  let start = text.slice(0, half).replace(/\p{Surrogate}$/u, '');
  let end = text.slice(-half).replace(/^\p{Surrogate}/u, '');
  const lineEnd = start.lastIndexOf('\n');
  if (lineEnd >= start.length - MAX_SHIFT) start = start.slice(0, lineEnd);
  end = end.slice(end.slice(0, MAX_SHIFT).indexOf('\n') + 1);
  const missing = text.length - start.length - end.length;
  // `join` copies. Concatenated slices would keep the whole text in memory for as long as the result is cached.
  return [start, `[Cut here. ${missing} characters are left out.]`, end].join(
    '\n',
  );
}
