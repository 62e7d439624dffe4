import { decodeBytes } from '../../shared/format/characters';

/** A line as the diff has it, with its sign. A `note` is a hunk's header, or anything that is not understood. */
export type DiffLine = {
  kind: 'added' | 'removed' | 'context' | 'note';
  text: string;
  oldNumber?: number;
  newNumber?: number;
};

/** Text before the first file, or a fragment without headers, has no path. */
export type DiffFile = {
  oldPath?: string;
  newPath?: string;
  oldMode?: string;
  newMode?: string;
  status?: 'added' | 'deleted' | 'renamed' | 'copied';
  isBinary?: boolean;
  lines: DiffLine[];
};

const HUNK = /^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@/;
const BINARY = /^(GIT binary patch|Binary files .* differ)$/;
/** Spaces aren't quoted, so only equal names can be told apart. Different ones have headers of their own. */
const GIT_NAMES = /^diff --git ("?)(?:a\/)?(.+) \1(?:b\/)?\2$/s;
const KINDS = ['added', 'removed', 'context'] as const;

type Header = [RegExp, (value: string) => Partial<DiffFile>];
const HEADERS: Header[] = [
  [/^old mode (\d+)$/, oldMode => ({ oldMode })],
  [/^new mode (\d+)$/, newMode => ({ newMode })],
  [/^new file mode (\d+)$/, newMode => ({ newMode, status: 'added' })],
  [/^deleted file mode (\d+)$/, oldMode => ({ oldMode, status: 'deleted' })],
  [/^index \w+\.\.\w+ (\d+)$/, mode => ({ oldMode: mode, newMode: mode })],
  [/^(?:index \w+\.\.\w+|(?:dis)?similarity index \d+%)$/, () => ({})],
  [/^(?:rename|copy) from (.+)$/s, name => ({ oldPath: unquote(name) })],
  [/^rename to (.+)$/s, to => ({ newPath: unquote(to), status: 'renamed' })],
  [/^copy to (.+)$/s, to => ({ newPath: unquote(to), status: 'copied' })],
];

/**
 * Parses Git's and other unified diffs. It never fails and drops nothing, unlike the parsers on npm, which skip
 * unknown lines and don't report `GIT binary patch`.
 */
export function parseDiff(diff: string): DiffFile[] {
  const lines = diff.replace(/\n$/, '').split('\n');
  let file: DiffFile = { lines: [] };
  const files = [file];
  let isGitHeader = false;
  for (let at = 0; at < lines.length; at++) {
    const [text = '', next = ''] = lines.slice(at, at + 2);
    const header: Header | undefined = isGitHeader
      ? HEADERS.find(([form]) => form.test(text))
      : undefined;
    if (text.startsWith('diff --git ')) {
      const [, quote, name] = GIT_NAMES.exec(text) ?? [];
      const path = name ? unquote(`${quote}${name}`) : text.slice(11);
      files.push((file = { oldPath: path, newPath: path, lines: [] }));
    } else if (header) {
      Object.assign(file, header[1](header[0].exec(text)?.[1] ?? ''));
    } else if (text.startsWith('--- ') && next.startsWith('+++ ')) {
      if (!isGitHeader) files.push((file = { lines: [] }));
      const [from, to] = [readPath(text, 'a/'), readPath(next, 'b/')];
      Object.assign(file, { oldPath: from ?? to, newPath: to ?? from });
      if (!from || !to) file.status = from ? 'deleted' : 'added';
      at++;
    } else if (HUNK.test(text)) {
      at = readHunk(lines, at, file.lines);
    } else {
      if (isGitHeader && BINARY.test(text)) file.isBinary = true;
      // People and models write diffs without hunks. An email has separators that only look like changes.
      const kind = /^(---|-- )$/.test(text) ? 'note' : getKind(text);
      file.lines.push({ kind, text });
    }
    isGitHeader = Boolean(header) || text.startsWith('diff --git ');
  }
  return files.filter(one => one.newPath ?? one.lines.length > 0);
}

/** Follows the counts in the hunk's header, so that content can't pass for a header. Returns the index of its last line. */
function readHunk(lines: string[], start: number, into: DiffLine[]): number {
  const header = lines[start] ?? '';
  const [, from, oldCount = 1, to, newCount = 1] = HUNK.exec(header) ?? [];
  let [oldNumber, newNumber] = [Number(from), Number(to)];
  const oldEnd = oldNumber + Number(oldCount);
  const newEnd = newNumber + Number(newCount);
  into.push({ kind: 'note', text: header });
  let at = start;
  while (oldNumber < oldEnd || newNumber < newEnd) {
    const text = lines[at + 1];
    if (text === undefined || /^[^-+ \\]/.test(text)) break;
    const kind = getKind(text || ' ');
    into.push({
      kind,
      text,
      ...(['context', 'removed'].includes(kind) && { oldNumber: oldNumber++ }),
      ...(['context', 'added'].includes(kind) && { newNumber: newNumber++ }),
    });
    at++;
  }
  return at;
}

function getKind(text: string): DiffLine['kind'] {
  return KINDS['+- '.indexOf(text[0] ?? '?')] ?? 'note';
}

/** The path in a `---` or `+++` line. A tab ends it. */
function readPath(line: string, prefix: string): string | undefined {
  const path = unquote(line.slice(4).replace(/\t.*/s, ''));
  if (path === '/dev/null') return undefined;
  return path.startsWith(prefix) ? path.slice(prefix.length) : path;
}

/** Git quotes unusual names as C does, with bytes in octal. */
function unquote(name: string): string {
  if (!/^".*"$/s.test(name)) return name;
  return name
    .slice(1, -1)
    .replace(/((?:\\[0-3][0-7]{2})+)|\\(.)/g, (_, octal = '', letter = '') => {
      const codes: string[] = octal.split('\\').slice(1);
      if (octal) return decodeBytes(codes.map(code => parseInt(code, 8)));
      return '\x07\b\t\n\v\f\r'['abtnvfr'.indexOf(letter)] ?? letter;
    });
}
