/** Where the engine found a problem: `--> FILE:LINE:COLUMN`. */
const ERROR_LOCATION_PATTERN = /--> (.+):(\d+):(\d+)/g;

/** Turns the engine's error (a location, an excerpt and `error: MESSAGE`) into a readable message. */
export function formatRegoError(
  error: string,
  {
    query,
    policies,
  }: { query: string; policies: ReadonlyArray<{ name: string; text: string }> },
): string {
  if (error === 'not a valid rule path') return `it does not define ${query}`;
  const locations = [...error.matchAll(ERROR_LOCATION_PATTERN)].map(
    ([, file = '', line, column]) => ({
      file,
      line: Number(line),
      column: Number(column),
    }),
  );
  const [first, second] = locations;
  const [, message] = /\nerror: ([^]*)/.exec(error) ?? [];
  if (!first || message === undefined) return error.trim();
  const where = `${first.file}, line ${first.line}, column ${first.column}`;
  if (second && message.startsWith('rule conflicts'))
    return `${where}: this rule and the one in line ${second.line} are both true, with different answers. Make sure that only one can be true, e.g. with "else"`;
  if (message === 'invalid character') {
    const text = policies.find(({ name }) => name === first.file)?.text ?? '';
    const line = text.split('\n')[first.line - 1] ?? '';
    const codePoint = [...line][first.column - 1]?.codePointAt(0) ?? 0;
    const code = codePoint.toString(16).toUpperCase().padStart(4, '0');
    return `${where}: the character U+${code} has no meaning here. Remove it, or write a plain space or quote`;
  }
  const [, unknownFunction] =
    /^could not find function (\S+)/.exec(message) ?? [];
  return unknownFunction === undefined
    ? `${where}: ${message}`
    : `${where}: the built-in engine has no function ${unknownFunction}. Write the rule without it`;
}
