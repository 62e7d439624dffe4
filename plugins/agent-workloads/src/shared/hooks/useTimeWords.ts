import { useText } from './useText';
import { localeFor, type TimeWords, timeWords } from '../format/time';

/** By language. Formats take long to make, and a table has a thousand durations. */
const wordsOf = new Map<string, TimeWords>();

/** Formats times in the language of the page's texts. */
export function useTimeWords(): TimeWords {
  const language = useText()('common.locale');
  const words =
    wordsOf.get(language) ??
    timeWords(localeFor(language, navigator.languages));
  wordsOf.set(language, words);
  return words;
}
