import { isHeavyMarkdown } from './heavyMarkdown';

/** An added or removed line, or a changed table cell. */
export type ReportChange = {
  /** The cell's row and column. */
  cell?: string;
  before?: string;
  after?: string;
};

type Line = { text: string; cells: string[]; head: string[] };

/**
 * UUIDs, digests and the timestamps in scheduled runs' names. They differ in
 * every run, so they are ignored.
 */
const IDS =
  /\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b[0-9a-f]{40,}\b|(?<=\w-)\d{8}\b/g;

/**
 * Lists changed table cells, then removed lines, then added lines. Undefined if
 * a report is too large to compare.
 */
export function compareReports(
  before: string,
  after: string,
): ReportChange[] | undefined {
  if (isHeavyMarkdown(before) || isHeavyMarkdown(after)) return undefined;
  const [old, current] = [indexLines(before), indexLines(after)];
  const subtractLines = (lines: Map<string, Line>, others: Map<string, Line>) =>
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
    ...subtractLines(old, current).map(text => ({ before: text })),
    ...subtractLines(current, old).map(text => ({ after: text })),
  ];
}

/**
 * Indexes the non-empty lines. A table row is keyed by its first cell, so that
 * it still matches when a value changes.
 */
function indexLines(markdown: string): Map<string, Line> {
  const counts = new Map<string, number>();
  let head: string[] = [];
  const lines = markdown.split('\n').map((line): [string, Line] => {
    const row = /^\s*\|(.*)\|\s*$/.exec(line)?.[1];
    const cells = (row?.split(/(?<!\\)\|/) ?? [line]).map(stripMarkdown);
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

/** Removes Markdown syntax and link targets. */
function stripMarkdown(markdown: string): string {
  return markdown
    .trim()
    .replace(/^(?:[#>*-]+\s+)+/, '')
    .replace(/!?\[([^[\]]*)\]\((?:<[^>]*>|[^)]*)\)/g, '$1')
    .replace(/\*\*|(?<!\\)`/g, '')
    .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code))
    .replace(/\\([!-/:-@[-`{-~])/g, '$1');
}
