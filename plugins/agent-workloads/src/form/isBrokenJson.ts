import { MASK } from './secretValues';

const COLLECTION = /^\s*[[{]/;
/** Not a regular expression such as `[a-z]+`, or a script such as `[ -f x ]`. Chats and word processors curl quotes. */
const CLEARLY_JSON = /^\s*(\[\s*)?[[{]\s*["“”„]/;

/** Argo's parameters have no type, so the default, the description and the value itself say whether JSON is meant. */
export function isBrokenJson(
  value: string,
  parameter: { default?: string; description?: string },
): boolean {
  const { default: preset = '', description = '' } = parameter;
  if (['', MASK, preset.trim()].includes(value.trim())) return false;
  const isMeant =
    (COLLECTION.test(preset) && isJson(preset)) ||
    (COLLECTION.test(value) && /\bjson\b/i.test(description)) ||
    CLEARLY_JSON.test(value);
  return isMeant && !isJson(value);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
