import { parse } from 'papaparse';

/** The rows of a file with separated values. */
export type Csv = { head?: string[]; rows: string[][] };

/** The first one wins a tie. The comma is last, because it may be a decimal separator. */
const SEPARATORS = [';', '\t', '|', ','];
/** Excel writes the separator into a first line, e.g. `sep=;`. */
const HINT = /^\s*"?sep=([^"\n])"?[^\n]*(\n|$)/i;
/** One column of numbers with decimal commas, or two columns that look like it. */
const AMOUNTS = /^([^,\n]*\n)?(-?[\d.]+,\d+(\n+|$))+$/;

/** Reads every row as it is, without empty ones. */
export function readCsv(text: string): Csv {
  // Files that several programs have written to have several kinds of line ends.
  const lines = text.replace(/\r\n?/g, '\n');
  const hint = HINT.exec(lines);
  const knownSeparator = hint?.[1] ?? (AMOUNTS.test(lines) ? ';' : undefined);
  const rows = parseRows(
    hint ? lines.slice(hint[0].length) : lines,
    knownSeparator ? [knownSeparator] : SEPARATORS,
  );
  const [first = [], ...others] = rows;
  return isHeaderRow(first, others) ? { head: first, rows: others } : { rows };
}

/** The first row is a header only if it has no numbers and labels at least one numeric column. */
function isHeaderRow(first: string[], below: string[][]): boolean {
  const isNumeric = (column: number) => {
    const cells = below.map(row => row[column]).filter(Boolean);
    return cells.length > 0 && cells.every(isNumber);
  };
  return (
    !first.some(isNumber) && first.some((name, at) => name && isNumeric(at))
  );
}

/** Whether a digit comes before all letters, as in `12.50 EUR`. */
function isNumber(cell = ''): boolean {
  return /^[^\p{L}]*\d/u.test(cell);
}

/** Reads with the separator that fits the quotes, and gives most rows the same number of cells. */
function parseRows(text: string, separators: string[]): string[][] {
  const readAll = (quotes: { quoteChar?: string; escapeChar?: string }) =>
    separators.map(delimiter =>
      parse<string[]>(text, {
        delimiter,
        newline: '\n',
        skipEmptyLines: 'greedy',
        ...quotes,
      }),
    );
  const parseWithEscape = (escapeChar: string) =>
    pickBestParse(
      readAll({ escapeChar }).filter(({ errors }) => !errors.length),
    );
  const table = parseWithEscape('"');
  if (table && countConsistentRows(table) > 0) return table;
  // Some programs write `\"` for a quote.
  const escaped = parseWithEscape('\\');
  if (escaped && countConsistentRows(escaped) > 0) return escaped;
  // A wrong quote would take the rest of the file into one cell.
  return table ?? pickBestParse(readAll({ quoteChar: '\0' })) ?? [];
}

function pickBestParse(
  tables: Array<{ data: string[][] }>,
): string[][] | undefined {
  const [first, ...others] = tables.map(({ data }) => data);
  return others.reduce(
    (best, each) =>
      countConsistentRows(each) > countConsistentRows(best) ? each : best,
    first,
  );
}

function countConsistentRows(rows: string[][] = []): number {
  const counts = new Map<number, number>();
  for (const { length } of rows)
    if (length > 1) counts.set(length, (counts.get(length) ?? 0) + 1);
  return Math.max(0, ...counts.values());
}
