import { useText } from './useText';
import {
  resolveLocale,
  type TimeFormat,
  createTimeFormat,
} from '../format/time';

/** By language. Formats take long to make, and a table has a thousand durations. */
const formats = new Map<string, TimeFormat>();

/** Formats times in the language of the page's texts. */
export function useTimeFormat(): TimeFormat {
  const language = useText()('common.locale');
  const timeFormat =
    formats.get(language) ??
    createTimeFormat(resolveLocale(language, navigator.languages));
  formats.set(language, timeFormat);
  return timeFormat;
}
