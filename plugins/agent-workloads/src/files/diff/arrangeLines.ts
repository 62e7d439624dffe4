import type { DiffLine } from './parseDiff';

const BLOCK_LINES = 100;

/** Puts each added line after the removed one that it replaces, as the split view needs them. */
export function pairLines(lines: readonly DiffLine[]): DiffLine[] {
  const isChange = ({ kind }: DiffLine) =>
    kind === 'added' || kind === 'removed';
  return splitLines(
    lines,
    (line, last) => isChange(line) !== isChange(last),
  ).flatMap((run, index, runs) => {
    const removed = run.filter(({ kind }) => kind === 'removed');
    const others = run.filter(({ kind }) => kind !== 'removed');
    // "No newline at end of file" must stay below its line.
    const hasNote = runs[index + 1]?.[0]?.text.startsWith('\\');
    if (hasNote && removed.length > others.length) return run;
    return run.flatMap((_, at) => [removed[at] ?? [], others[at] ?? []].flat());
  });
}

/** Parts that are small enough to render while the page scrolls. A pair of lines stays together. */
export const splitIntoBlocks = (lines: readonly DiffLine[]): DiffLine[][] =>
  splitLines(
    lines,
    (line, last, size) =>
      size >= BLOCK_LINES &&
      !(last.kind === 'removed' && line.kind === 'added'),
  );

/** Each part has either only notes, or only code. */
export const splitAtNotes = (lines: readonly DiffLine[]): DiffLine[][] =>
  splitLines(
    lines,
    (line, last) => (line.kind === 'note') !== (last.kind === 'note'),
  );

function splitLines(
  lines: readonly DiffLine[],
  startsPart: (line: DiffLine, last: DiffLine, size: number) => boolean,
): DiffLine[][] {
  const parts: DiffLine[][] = [];
  for (const line of lines) {
    const part = parts.at(-1);
    const last = part?.at(-1);
    if (part && last && !startsPart(line, last, part.length)) part.push(line);
    else parts.push([line]);
  }
  return parts;
}
