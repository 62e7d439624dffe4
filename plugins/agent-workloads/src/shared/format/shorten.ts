const MAX_LENGTH = 280;
const MAX_LINES = 5;

/** The start of a long text in one line, cut between words. Undefined if the text is short. */
export function beginningOf(text: string): string | undefined {
  const line = text.trim().replace(/\s+/g, ' ');
  if (line.length <= MAX_LENGTH) {
    const lines = text.trim().split('\n').length;
    return lines <= MAX_LINES ? undefined : line;
  }
  const cut = [...line].slice(0, MAX_LENGTH).join('');
  return `${cut.replace(/ \S*$/, '')}…`;
}
