import {
  isReadableName,
  isSecretName,
  isSecretValue,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/**
 * A name as in YAML, JSON, HCL, a shell, a flag or a URL. A colon alone is part of an image or an ARN, and
 * `Step NAME:` introduces the cause of a failure.
 */
const NAME =
  /(?<![\w.-]|\bStep )([\w.-]{3,100})(?:\\?["'] ?:|:(?= )|"? {0,64}=(?![=>])|(?<=--[\w-]{3,98}) (?![- ])) {0,64}/g;
/** Leaves what only stands for a value, such as `$TOKEN` or `(known after apply)`. */
const VALUE =
  /(\\?["']|)(?!\$[({A-Z]|[([{<|>])((?<=")[^"\\\r\n]+|(?<=')[^'\r\n]+|[^\t\n\r "'\\&,;)}]+)/y;
/** On a line of its own, an unquoted value can contain separators. */
const REST_OF_LINE = /[^\s"']*(?=\r?$)/my;
const LINE_START = /(?<=^[ \t-]{0,64}(?:export )?)/my;
/** Terraform shows the old and the new value. */
const OLD_VALUE = /(?:null|"[^"\r\n]*") -> /y;

/** Replaces the values in a text that are secret because of the name before them, as in `token: …`. */
export function maskAssignments(text: string): string {
  let masked = '';
  let position = 0;
  const maskValueAt = (index: number, name: string, label: string): void => {
    VALUE.lastIndex = index;
    const [, quote = '', value = ''] = VALUE.exec(text) ?? [];
    const end = index + quote.length + value.length;
    // As in "Failed to get a token: connection refused".
    const isSentence =
      !quote &&
      label.endsWith(': ') &&
      /^ [a-z]/i.test(text.slice(end, end + 2)) &&
      isReadableName(value);
    if (isSentence || !isSecretValue(name, value)) return;
    masked += `${text.slice(position, index)}${quote}***`;
    const startsLine =
      matchAt(LINE_START, text, index - label.length) !== undefined;
    const rest = !quote && startsLine && matchAt(REST_OF_LINE, text, end);
    position = end + (rest || '').length;
  };
  for (const { 0: label, 1: name = '', index } of text.matchAll(NAME)) {
    if (index < position || !isSecretName(name)) continue;
    maskValueAt(index + label.length, name, label);
    const old = matchAt(OLD_VALUE, text, index + label.length);
    if (old) maskValueAt(index + label.length + old.length, name, label);
  }
  return masked + text.slice(position);
}

function matchAt(
  sticky: RegExp,
  text: string,
  index: number,
): string | undefined {
  sticky.lastIndex = index;
  return sticky.exec(text)?.[0];
}
