/** A string; a bracket, colon or comma; a number or a word. */
const TOKENS = /"(?:[^"\\]+|\\.)*"|[[\]{}:,]|[^\s[\]{}:,"]+/g;
const OPENS = new Set(['{', '[']);
const CLOSES = new Set(['}', ']']);
/** Deeper levels get no more indentation. Otherwise a file of only brackets would become huge. */
const MAX_INDENT = 20;

/**
 * Formats JSON with one value per line; undefined if the text is not JSON. People decide on this text, so it must show
 * everything: long numbers keep their digits, and duplicate keys stay.
 */
export function formatJson(text: string): string | undefined {
  try {
    JSON.parse(text);
  } catch {
    return undefined;
  }
  const parts: string[] = [];
  let depth = 0;
  let before = '';
  for (const token of text.match(TOKENS) ?? []) {
    const closes = CLOSES.has(token);
    const opened = OPENS.has(before);
    if (closes) {
      depth -= 1;
    }
    if (closes !== opened || before === ',') {
      parts.push('\n', '  '.repeat(Math.min(depth, MAX_INDENT)));
    }
    parts.push(formatToken(token));
    if (OPENS.has(token)) {
      depth += 1;
    }
    before = token;
  }
  return parts.join('');
}

/** Removes unnecessary escapes from strings: "\u00fc" becomes "ü". */
function formatToken(token: string): string {
  if (token === ':') {
    return ': ';
  }
  return token.includes('\\') ? JSON.stringify(JSON.parse(token)) : token;
}

/** The fields of a JSON object, each with its value as `formatJson` writes it there. Undefined for any other text. */
export function splitJsonFields(
  text: string,
): Array<{ name: string; json: string }> | undefined {
  const formatted = formatJson(text);
  if (!formatted?.startsWith('{')) return undefined;
  if (formatted === '{}') return [];
  // Strings have no line breaks, so the indentation tells the object's own fields from nested ones.
  return formatted
    .slice('{\n  '.length, -'\n}'.length)
    .split(/,\n {2}(?=")/)
    .map(field => {
      const [key = '""'] = field.match(TOKENS) ?? [];
      return { name: JSON.parse(key), json: field.slice(`${key}: `.length) };
    });
}
