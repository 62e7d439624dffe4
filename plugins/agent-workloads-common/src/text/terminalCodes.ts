/** Matches an ANSI escape sequence, such as a colour code or a cursor movement. @public */
export const TERMINAL_CODE =
  // eslint-disable-next-line no-control-regex -- terminals use them
  /\u001b(?:\[([\d;]*)m|\[[\d;?]*[A-Za-z]|\][^\u0007]*\u0007?)/;

/** Removes ANSI escape sequences, and turns the carriage returns that progress bars write into line breaks. @public */
export function withoutTerminalCodes(text: string): string {
  return text
    .replace(new RegExp(TERMINAL_CODE, 'g'), '')
    .replace(/\r(?!\n)/g, '\n');
}
