const MAX_LENGTH = 140;

/** An objective can be a page of instructions. Its headline is the first line, cut between words. */
export function toHeadline(objective: string): string {
  const [line = ''] = objective.trim().split('\n');
  const letters = [...line];
  return letters.length <= MAX_LENGTH
    ? line
    : `${letters.slice(0, MAX_LENGTH).join('').replace(/ \S*$/, '')}…`;
}
