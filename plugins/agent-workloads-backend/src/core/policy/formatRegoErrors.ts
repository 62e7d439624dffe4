/** A Rego module. Error messages contain its name. */
export interface PolicyText {
  name: string;
  text: string;
}

/** What OPA reports about a policy, with its place if it has one. */
export interface RegoProblem {
  code?: string;
  message: string;
  file?: string;
  line?: number;
  column?: number;
}

const MAX_ERRORS = 3;

/** Turns OPA's errors into a message that starts with the file, line and column. */
export function formatRegoErrors(
  errors: readonly RegoProblem[],
  policies: readonly PolicyText[],
): string {
  const messages = dropRepeats(errors).map(error => {
    const { file, line, column } = error;
    const policy = policies.find(({ name }) => name === file);
    const message = explainRegoError(error, policy?.text);
    return policy && line
      ? `${file}, line ${line}, column ${column}: ${message}`
      : message;
  });
  return messages.join('. ');
}

/** One mistake often causes more errors, so this keeps the first of each line, and only a few. */
function dropRepeats(errors: readonly RegoProblem[]): RegoProblem[] {
  return errors
    .filter(
      ({ file, line }, index) =>
        index ===
        errors.findIndex(other => other.file === file && other.line === line),
    )
    .slice(0, MAX_ERRORS);
}

/** Keeps OPA's own words, which people can search for, and adds what to do where they don't say it. */
function explainRegoError(
  { code, message, line = 0, column = 0 }: RegoProblem,
  text = '',
): string {
  if (message.startsWith('object keys must be unique'))
    return `${message}. An object gets different values for the same key. Make sure that each key has only one`;
  if (code === 'eval_conflict_error')
    return `${message
      .replace(/\n\s*/, ' ')
      .replaceAll(
        /\n\s*/g,
        ', ',
      )}. Two rules are both true, with different answers. Make sure that only one can be true, e.g. with "else"`;
  const [, hostFunction] =
    /^unsafe built-in function calls in expression: (\S+)/.exec(message) ?? [];
  if (hostFunction)
    return `${hostFunction} isn't available, because a policy can't reach the network or the host. Write the rule without it`;
  const characters = [...(text.split('\n')[line - 1] ?? '')];
  const codePoint = characters[column - 1]?.codePointAt(0) ?? 0;
  if (code !== 'rego_parse_error' || codePoint < 0x80) return message;
  const hex = codePoint.toString(16).toUpperCase().padStart(4, '0');
  return `the character U+${hex} has no meaning here. Remove it, or write a plain space or quote`;
}
