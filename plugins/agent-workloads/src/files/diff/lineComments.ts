import type { DiffLine } from './parseDiff';

/** How a comment on this line starts. Undefined if the line has no number. */
export function getCommentPrefix(
  path: string,
  { oldNumber, newNumber }: DiffLine,
): string | undefined {
  const name = path.includes('\n') ? JSON.stringify(path) : path;
  if (newNumber) return `${name}:${newNumber}: `;
  return oldNumber ? `${name}:${oldNumber} (removed line): ` : undefined;
}

export const listLineComments = (comment: string): string[] =>
  comment.split('\n').filter(line => /:\d+( \(removed line\))?: /.test(line));

/** Adds or replaces a comment on a line. An empty text removes it. */
export function withLineComment(
  comment: string,
  prefix: string,
  text: string,
): string {
  const lines = comment ? comment.split('\n') : [];
  const at = lines.findIndex(line => line.startsWith(prefix));
  const added = text.trim() ? [prefix + text.trim()] : [];
  lines.splice(at < 0 ? lines.length : at, 1, ...added);
  return lines.join('\n');
}
