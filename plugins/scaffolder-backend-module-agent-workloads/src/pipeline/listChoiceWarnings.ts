import { escapeMarkdown } from '../approval/escapeMarkdown';

/** A single line, with a comma that may belong to a number, as in "0,5 %, 1 %" or "500, 1,000". */
const AMBIGUOUS =
  /^(?=.*, )(.*, )?([0-9]+,[0-9]+(%| [^0-9\s,])|[1-9][0-9]*,0[0-9]{2}).*$/;

/** A pipeline's skeleton splits a single line of choices at its commas. Returns Markdown for each line that this may spoil. */
export function listChoiceWarnings(
  parameters: ReadonlyArray<{ name: string; type?: string; choices?: string }>,
): string[] {
  return parameters
    .filter(
      ({ type, choices = '' }) =>
        type === 'choice' && AMBIGUOUS.test(choices.trim()),
    )
    .map(
      ({ name }) =>
        `The choices of ${escapeMarkdown(
          name,
        )} were split at every comma, also between digits. If a comma belongs to a number, enter one choice per line.`,
    );
}
