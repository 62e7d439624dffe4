import { closest, distance } from 'fastest-levenshtein';

export const getErrorMessage = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

/** For work that the next run can finish. */
export function withRetryAdvice(work: () => void): void {
  try {
    work();
  } catch (error) {
    throw new Error(
      `${getErrorMessage(error)}\nFix the cause, and run this command again to finish.`,
    );
  }
}

/** A sentence with the nearest name, after a space. Empty if none is near. */
export function suggest(given: string, names: readonly string[]): string {
  if (names.length === 0) return '';
  const nearest = closest(given, names);
  const isNear =
    distance(given, nearest) <= Math.max(2, given.length / 3) ||
    given.startsWith(nearest) ||
    nearest.startsWith(given);
  return isNear ? ` Did you mean ${nearest}?` : '';
}

/** `*` stands for any characters. Both are Kubernetes names. */
export const matchesPattern = (pattern: string, name: string): boolean =>
  new RegExp(
    `^${pattern.replace(/[^\w*-]/g, '\\$&').replaceAll('*', '.*')}$`,
  ).test(name);

/** At most five names, and how many are left out. */
export const formatNames = (names: readonly string[]): string =>
  names.slice(0, 5).join(', ') +
  (names.length > 5 ? ` and ${names.length - 5} more` : '');

export const quoteForYaml = (text: string): string =>
  /^(?!(true|false|null)$)[a-z/$][\w${}/.-]*$/i.test(text)
    ? text
    : `'${text.replaceAll("'", "''")}'`;

/** Double quotes are the only ones that cmd.exe knows. */
export function quoteForShell(word: string): string {
  if (/^[\w/.:@-]+$/.test(word)) return word;
  return process.platform === 'win32'
    ? `"${word}"`
    : `'${word.replaceAll("'", "'\\''")}'`;
}
