import { isHeavyMarkdown } from './heavyMarkdown';

/** A line that came or went, or a cell of a table with a new value. */
export type ReportChange = {
  /** The cell's row and column. */
  cell?: string;
  before?: string;
  after?: string;
};

type Line = { text: string; cells: string[]; head: string[] };

/** Ids and digests, and the minute in the name of a scheduled run. They differ in each run, so they are no news. */
const IDS =
  /\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b[0-9a-f]{40,}\b|(?<=\w-)\d{8}\b/g;

/** New values in tables, then lines that went, then new lines. Undefined if a text is too large to compare. */
export function compareReports(
  before: string,
  after: string,
): ReportChange[] | undefined {
  if (isHeavyMarkdown(before) || isHeavyMarkdown(after)) return undefined;
  const [old, current] = [linesOf(before), linesOf(after)];
  const only = (lines: Map<string, Line>, others: Map<string, Line>) =>
    [...lines].flatMap(([key, { text }]) => (others.has(key) ? [] : [text]));
  const values = [...current].flatMap(([key, { cells, head }]) => {
    const last = old.get(key)?.cells ?? cells;
    return head.flatMap((column, at) => {
      const change = { before: last[at], after: cells[at] };
      const cell = `${cells[0]}, ${column}`;
      return change.before === change.after ? [] : [{ cell, ...change }];
    });
  });
  return [
    ...values,
    ...only(old, current).map(text => ({ before: text })),
    ...only(current, old).map(text => ({ after: text })),
  ];
}

/** The lines with words. The key of a table's row has only its first cell, so it stays when a value changes. */
function linesOf(markdown: string): Map<string, Line> {
  const counts = new Map<string, number>();
  let head: string[] = [];
  const lines = markdown.split('\n').map((line): [string, Line] => {
    const row = /^\s*\|(.*)\|\s*$/.exec(line)?.[1];
    const cells = (row?.split(/(?<!\\)\|/) ?? [line]).map(formats);
    const text = cells.filter(Boolean).join(' · ');
    const isHead = head.length === 0;
    if (!row) head = [];
    else if (isHead) head = cells;
    const name = JSON.stringify(
      row && !isHead ? [head, cells[0]] : text.replace(IDS, '…'),
    );
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return [`${count} ${name}`, { text, cells, head }];
  });
  return new Map(lines.filter(([, { text }]) => /[^\s:·-]/.test(text)));
}

/** The text without the marks of Markdown and the addresses of links. */
function formats(markdown: string): string {
  return markdown
    .trim()
    .replace(/^(?:[#>*-]+\s+)+/, '')
    .replace(/!?\[([^[\]]*)\]\((?:<[^>]*>|[^)]*)\)/g, '$1')
    .replace(/\*\*|(?<!\\)`/g, '')
    .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code))
    .replace(/\\([!-/:-@[-`{-~])/g, '$1');
}
