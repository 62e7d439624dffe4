import pLimit from 'p-limit';
import { toSearchText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { asError } from '../../../shared/format/errors';
import { hasSearchText, toShownText } from '../logRecord';
import { isCutNote, splitLines } from '../logText';

export const SEARCH_LIMITS = { logs: 500, chars: 100_000_000, lines: 500 };
/** Browsers open six connections to a host, and the page needs some itself. */
const CONCURRENCY = 3;
const CHARS_BEFORE_MATCH = 30;
const EXCERPT_CHARS = 160;

/** The log of one container in one try of a step. */
export interface SearchedLog {
  stepId: string;
  tryId?: string;
  container: string;
  title: string;
}

/** A search through the logs of several steps. */
export type WideSearch = {
  text: string;
  logs: readonly SearchedLog[];
  /** True if the run hadn't ended. */
  isLive?: boolean;
};

export interface LogMatch {
  /** From 1. */
  line: number;
  excerpt: string;
}

export interface LogSearchResult {
  /** The logs that have matches or couldn't be read, in the order in which they were given. */
  logs: Array<{ log: SearchedLog; matches: LogMatch[]; problem?: string }>;
  /** How many logs were read in full. */
  searched: number;
  isDone: boolean;
  /** The limit that ended the search early. */
  limit?: keyof typeof SEARCH_LIMITS;
}

/** Reads the logs in their order, keeps only the matching lines, and reports after each log. */
export async function searchLogs(
  options: WideSearch & {
    read(log: SearchedLog): AsyncIterable<string>;
    signal: AbortSignal;
    onResult(result: LogSearchResult): void;
  },
): Promise<void> {
  const { logs, signal } = options;
  const term = toSearchText(options.text);
  const entries: LogSearchResult['logs'] = logs
    .slice(0, SEARCH_LIMITS.logs)
    .map(log => ({ log, matches: [] }));
  const used = { chars: 0, lines: 0, searched: 0 };
  let limit: LogSearchResult['limit'];
  const report = (isDone: boolean) =>
    signal.aborted ||
    options.onResult({
      logs: entries.filter(each => each.problem ?? each.matches.length > 0),
      searched: used.searched,
      isDone,
      limit,
    });
  const search = async (entry: (typeof entries)[number]) => {
    const { log, matches } = entry;
    let line = 0;
    for await (const texts of readLines(options.read(log))) {
      for (const text of texts) {
        line += 1;
        if (line === 1 && isCutNote(text)) entry.problem = text;
        used.chars += text.length + 1;
        if (used.chars > SEARCH_LIMITS.chars) limit ??= 'chars';
        if (limit) return;
        if (!hasSearchText(text, term)) continue;
        if (used.lines === SEARCH_LIMITS.lines) {
          limit = 'lines';
          return;
        }
        used.lines += 1;
        matches.push({ line, excerpt: toExcerpt(text, term) });
      }
    }
    if (!entry.problem) used.searched += 1;
  };
  await pLimit(CONCURRENCY).map(entries, async entry => {
    if (limit || signal.aborted) return;
    await search(entry).catch(cause => {
      entry.problem = asError(cause).message;
    });
    report(false);
  });
  if (logs.length > entries.length) limit ??= 'logs';
  report(true);
}

async function* readLines(
  parts: AsyncIterable<string>,
): AsyncGenerator<string[]> {
  let rest = '';
  for await (const part of parts) {
    const { lines, open } = splitLines(rest + part);
    rest = open;
    yield lines;
  }
  if (rest) yield splitLines(`${rest}\n`).lines;
}

/** The part of a line around its first match. */
function toExcerpt(line: string, term: string): string {
  const text = toShownText(line).replace(/\s+/g, ' ').trim();
  const start = toSearchText(text).indexOf(term) - CHARS_BEFORE_MATCH;
  // A slice would keep the whole chunk of the log in memory.
  const excerpt = [...text.slice(Math.max(0, start)).slice(0, EXCERPT_CHARS)];
  return `${start > 0 ? '…' : ''}${excerpt.join('')}`;
}
