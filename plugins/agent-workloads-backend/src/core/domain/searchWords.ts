import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The words that somebody typed into a picker. */
export function toSearchWords(text = ''): string[] {
  return toSearchText(text).split(' ').filter(Boolean);
}

/** Whether each word occurs in one of the texts. */
export function hasAllWords(
  words: readonly string[],
  texts: ReadonlyArray<string | undefined>,
): boolean {
  if (words.length === 0) return true;
  const all = toSearchText(texts.join(' '));
  return words.every(word => all.includes(word));
}
