/** Names as programs write them: `max_pages`, `max-pages`, `maxPages`. */
const PROGRAM_NAME = /^[a-z][a-z0-9]*(?:[_-][a-z0-9]+|[A-Z][a-z0-9]+)*$/;

/**
 * Labels for the names of parameters, e.g. "Max pages" for `max_pages`. Other names stay as they are, and so do names that
 * would get the same label.
 *
 * @public
 */
export function labelsOf(names: readonly string[]): (name: string) => string {
  const counts = new Map<string, number>();
  for (const label of names.map(wordsOf))
    counts.set(label, (counts.get(label) ?? 0) + 1);
  return name => ((counts.get(wordsOf(name)) ?? 0) > 1 ? name : wordsOf(name));
}

function wordsOf(name: string): string {
  if (!PROGRAM_NAME.test(name)) return name;
  const words = name.replace(/[_-]|(?=[A-Z])/g, ' ').toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}
