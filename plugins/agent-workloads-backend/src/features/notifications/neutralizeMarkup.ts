/** Look-alike characters with no meaning as markup. Most fonts have these, unlike full-width forms such as `＜`. */
const LOOK_ALIKES: Record<string, string> = {
  '<': '‹',
  '>': '›',
  '*': '∗',
  _: 'ˍ',
  '~': '∼',
  '`': 'ˋ',
};
const lookAlike = (character: string) => LOOK_ALIKES[character] ?? character;

/** Invisible, and does not allow a line break. */
const WORD_JOINER = '\u2060';

/**
 * Makes a text read the same on the notifications page, in emails and in Slack. All three receive the same string:
 * Backstage escapes nothing, emails treat it as HTML, and Slack formats it.
 */
export function neutralizeMarkup(text: string): string {
  return (
    text
      // They begin tags, quotes and code, and a joiner beside them changes nothing in Slack.
      .replace(/[<>`]/g, lookAlike)
      // Between letters or digits, as in `2*100` and `max_cpu`, they mean nothing.
      .replace(/(?<![\p{L}\p{N}])[*_~]|[*_~](?![\p{L}\p{N}])/gu, lookAlike)
      // `&lt`, `@here`, `#general`, `http://`, `:100:` and `evil.test` would become entities, links and emoji.
      .replace(
        /(?<=[&@#])(?=\S)|(?<=:)(?=\/\/|[\w+'-]+:)|(?<=\S)(?=\.\p{L})/gu,
        WORD_JOINER,
      )
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .trim()
  );
}
