/** A code that colours a text in a terminal, or moves its cursor. @public */
export const TERMINAL_CODE =
  // eslint-disable-next-line no-control-regex -- terminals use them
  /\u001b(?:\[([\d;]*)m|\[[\d;?]*[A-Za-z]|\][^\u0007]*\u0007?)/;

/** Without the codes that colour a text in a terminal. A line that a program wrote again and again becomes several. @public */
export function withoutTerminalCodes(text: string): string {
  return text
    .replace(new RegExp(TERMINAL_CODE, 'g'), '')
    .replace(/\r(?!\n)/g, '\n');
}
