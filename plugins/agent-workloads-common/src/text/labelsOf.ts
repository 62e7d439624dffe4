import { showDirectionControls } from '../directionControls';

/** Names as programs write them: `max_pages`, `max-pages`, `maxPages`. */
const PROGRAM_NAME = /^[a-z][a-z0-9]*(?:[_-][a-z0-9]+|[A-Z][a-z0-9]+)*$/;

/**
 * Returns a function that turns a parameter name into a label, such as "Max pages" for `max_pages`. A name is
 * left unchanged if it isn't in snake, kebab or camel case, or if its label would be ambiguous among `names`.
 * @public
 */
export function labelsOf(names: readonly string[]): (name: string) => string {
  const counts = new Map<string, number>();
  for (const label of names.map(wordsOf))
    counts.set(label, (counts.get(label) ?? 0) + 1);
  return name =>
    (counts.get(wordsOf(name)) ?? 0) > 1 && PROGRAM_NAME.test(name)
      ? name
      : wordsOf(name);
}

function wordsOf(name: string): string {
  if (!PROGRAM_NAME.test(name)) return showDirectionControls(name);
  const words = name.replace(/[_-]|(?=[A-Z])/g, ' ').toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}
