/**
 * Matches a complete ANSI escape sequence, such as a colour code, a cursor movement or the address of a hyperlink. A
 * match never spans lines, so a sequence without its end hides no text.
 * @public
 */
export const TERMINAL_CODE =
  // eslint-disable-next-line no-control-regex -- terminals use them
  /\u001b(?:\[([\d;]*)m|\[[0-?]*[@A-Za-z]|\(B|[\]_][^\u0007\u001b\r\n]*(?:\u0007|\u001b\\))/;

/** Removes ANSI escape sequences, and turns the carriage returns that progress bars write into line breaks. @public */
export function withoutTerminalCodes(text: string): string {
  return text
    .replace(new RegExp(TERMINAL_CODE, 'g'), '')
    .replace(/\r(?!\n)/g, '\n');
}
