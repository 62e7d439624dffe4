import { CST, Lexer, type YAMLParseError } from 'yaml';

/** Each repair parses the text again, so this bounds the work for a large file. */
const MAX_PARSED_CHARACTERS = 2_000_000;

/**
 * Parses YAML with multi-line quoted strings whose continuation lines aren't indented. YAML 1.2 forbids them,
 * but kubectl accepts them, and they are common in `args`. The added indentation doesn't change the strings'
 * values.
 */
export function withIndentedQuotes<
  T extends { errors: readonly YAMLParseError[] },
>(text: string, parse: (text: string) => T[]): T[] {
  let documents = parse(text);
  let current = text;
  for (
    let read = text.length;
    read <= MAX_PARSED_CHARACTERS;
    read += current.length
  ) {
    const unclosed = documents
      .flatMap(({ errors }) => errors)
      .find(({ code }) => code === 'MISSING_CHAR');
    const repaired = unclosed && indentQuote(current, unclosed.pos[0]);
    if (repaired === undefined) break;
    current = repaired;
    documents = parse(current);
  }
  return documents;
}

/** Indents the quoted string that the parser cut off at `end`. Returns undefined if it has no closing quote. */
function indentQuote(text: string, end: number): string | undefined {
  const start = findQuoteStart(text, end);
  if (start === undefined) return undefined;
  const closing = text.startsWith('"', start)
    ? /"(?:[^"\\]|\\[^])*"/y
    : /'(?:[^']|'')*'/y;
  closing.lastIndex = start;
  const [quoted] = closing.exec(text) ?? [];
  if (quoted === undefined) return undefined;
  const column = start - text.lastIndexOf('\n', start);
  const indented = quoted.replace(/\n/g, `\n${' '.repeat(column)}`);
  return text.slice(0, start) + indented + text.slice(start + quoted.length);
}

function findQuoteStart(text: string, end: number): number | undefined {
  let position = 0;
  for (const lexeme of new Lexer().lex(text)) {
    // The lexer inserts these markers. They aren't in the source text.
    if ([CST.DOCUMENT, CST.FLOW_END, CST.SCALAR].includes(lexeme)) continue;
    const next = position + lexeme.length;
    if (next === end && /^["']/.test(lexeme)) return position;
    position = next;
  }
  return undefined;
}
