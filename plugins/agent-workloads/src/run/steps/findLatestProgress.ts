import type { LogText } from '../logs/logText';

/** One line on the page. */
const MAX_SHOWN = 200;

/** The text of the newest line with a `progress`, e.g. `{"progress": "Read 12 of 40 pages"}`. */
export function findLatestProgress({ blocks }: LogText): string | undefined {
  for (let at = blocks.length - 1; at >= 0; at -= 1) {
    const lines = blocks[at]?.lines ?? [];
    for (let line = lines.length - 1; line >= 0; line -= 1) {
      const progress = parseProgress(lines[line] ?? '');
      if (progress) return progress;
    }
  }
  return undefined;
}

function parseProgress(line: string): string | undefined {
  if (!line.startsWith('{') || !line.includes('"progress"')) return undefined;
  try {
    const { progress }: { progress?: unknown } = JSON.parse(line);
    if (typeof progress !== 'string') return undefined;
    const text = progress.replace(/[\s\p{C}]+/gu, ' ').trim();
    return text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN)}…` : text;
  } catch {
    return undefined;
  }
}
