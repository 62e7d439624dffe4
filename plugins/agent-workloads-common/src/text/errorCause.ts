/** Prefix of Python's lines about several errors at once, e.g. of a TaskGroup. */
const GROUPED = /^ *\| /;
const PYTHON_CALL = /^\s+File ".+", line \d+/;
const NODE_CALL = /^\s+at \S/;
const NODE_ERROR =
  /^\s*(?:\[cause\]: )?\[?(?=[\w$.]*(?:Error|Exception)\b)(.+)$/;
/** Longer messages of an error are rare. */
const MAX_LINES = 20;

/**
 * Extracts the error message of the last Python or Node.js stack trace in a text, such as a log. Returns
 * undefined if there is no stack trace.
 * @public
 */
export function errorCause(text: string): string | undefined {
  const lines = text.split(/\r?\n/).map(line => line.replace(GROUPED, ''));
  const last = lines.findLastIndex(
    line => PYTHON_CALL.test(line) || NODE_CALL.test(line),
  );
  if (last === -1) return undefined;
  return PYTHON_CALL.test(lines[last] ?? '')
    ? lines.slice(last).find(line => /^\S/.test(line))
    : nodeError(lines.slice(0, last + 1));
}

function nodeError(lines: readonly string[]): string | undefined {
  const calls = lines.findLastIndex(line => !NODE_CALL.test(line)) + 1;
  const before = lines.slice(Math.max(0, calls - MAX_LINES), calls);
  const start = before.findLastIndex(line => NODE_ERROR.test(line));
  const [first = '', ...rest] = before.slice(start);
  return start === -1
    ? undefined
    : [NODE_ERROR.exec(first)?.[1], ...rest].join(' ').trim();
}
