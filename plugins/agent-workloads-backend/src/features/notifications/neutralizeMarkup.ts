/** Signs that look the same and mean nothing. Most fonts have them, but not the wide ones such as `＜`. */
const LOOK_ALIKES: Record<string, string> = {
  '<': '‹',
  '>': '›',
  '*': '∗',
  _: 'ˍ',
  '~': '∼',
  '`': 'ˋ',
};
const lookAlike = (sign: string) => LOOK_ALIKES[sign] ?? sign;

/** Nobody sees it, and nothing breaks a line there. */
const WORD_JOINER = '\u2060';

/**
 * Writes a text so that people read the same words on the page of the notifications, in mails and in Slack. All three get
 * the same text: Backstage escapes nothing, mails have it as HTML, and Slack formats it.
 */
export function neutralizeMarkup(text: string): string {
  return (
    text
      // They begin tags, quotes and code, and a joiner beside them changes nothing in Slack.
      .replace(/[<>`]/g, lookAlike)
      // Between letters or digits, as in `2*100` and `max_cpu`, they mean nothing.
      .replace(/(?<![\p{L}\p{N}])[*_~]|[*_~](?![\p{L}\p{N}])/gu, lookAlike)
      // `&lt`, `@here`, `#general`, `http://`, `:100:` and `evil.test` would become signs, links and pictures.
      .replace(
        /(?<=[&@#])(?=\S)|(?<=:)(?=\/\/|[\w+'-]+:)|(?<=\S)(?=\.\p{L})/gu,
        WORD_JOINER,
      )
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .trim()
  );
}
