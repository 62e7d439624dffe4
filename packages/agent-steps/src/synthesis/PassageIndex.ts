/** Bullets, quotes, and the line below the head of a table. */
const LINE_MARKUP = /^[ \t]*(?:[-+>] +)+|^[-|: ]+$/gm;
const IGNORED = /[\p{Quotation_Mark}\p{Cf}\p{Variation_Selector}*_~`#|\\•]/gu;
/** These scripts don't separate all words, so a passage may start at any character. */
const UNSPACED =
  '[\\p{scx=Han}\\p{scx=Hira}\\p{scx=Kana}\\p{sc=Hang}\\p{sc=Thai}\\p{sc=Lao}\\p{sc=Khmer}\\p{sc=Myanmar}]';
const LETTER = `(?:(?!${UNSPACED})[\\p{L}\\p{M}])`;
const ALPHANUMERIC = `(?:${LETTER}|\\p{N})`;
/** Stands where a passage can neither start nor end. */
const JOINT = '\0';
const INSIDE_WORD = new RegExp(
  [
    // non-refundable, can't, 1'000
    `(?<=${ALPHANUMERIC})[-‐'’](?=${ALPHANUMERIC})`,
    // 5–10, 24/7, 9:30
    '(?<=\\d)[–/⁄:](?=\\d)',
    // -5, .5
    '(?<=^|[\\s(])[-−.](?=\\p{Sc}?\\d)',
    // 10k, 10%
    '(?<=\\d)(?=[kmb]\\b|%)',
    // 10 000
    '(?<=\\b\\d{1,3}) (?=\\d{3}\\b)',
  ].join('|'),
  'gu',
);
const TOKEN = new RegExp(`\\p{N}+(?:[.,]\\p{N}+)*|${LETTER}+|\\S`, 'gu');
/** Writers put their own punctuation inside the quotation marks. */
const OUTER_PUNCTUATION = /^\s*(?:…|\.{3})|[\s.,;:!?…。、，]{1,6}$/g;

function tokenize(text: string): string[] {
  const tokens: string[] =
    text
      .normalize('NFKC')
      .toLowerCase()
      .replace(LINE_MARKUP, '')
      .replace(/\u00ad/g, '')
      .replace(INSIDE_WORD, (mark, at: number, all: string) =>
        /[\s(]/.test(all[at - 1] ?? ' ') ? mark + JOINT : JOINT + mark + JOINT,
      )
      .replace(IGNORED, ' ')
      .replace(/[\p{Pd}−]/gu, '-')
      .match(TOKEN) ?? [];
  // Cells with 1 and 0 must not read as 10.
  return tokens.map(token => (/^\p{N}/u.test(token) ? `${token} ` : token));
}

/** Finds passages in a text, ignoring case, Markdown, whitespace and quotation marks. */
export class PassageIndex {
  private readonly text: string;
  private readonly isBoundary: Uint8Array;

  constructor(markdown: string) {
    const tokens = tokenize(markdown);
    this.text = tokens.join('').replaceAll(JOINT, '');
    this.isBoundary = new Uint8Array(this.text.length + 1).fill(1, 0, 1);
    let offset = 0;
    for (const token of tokens) {
      if (token !== JOINT) offset += token.length;
      this.isBoundary[offset] = token === JOINT ? 0 : 1;
    }
  }

  /** Only whole words and numbers match: "limited" is not in "unlimited", nor "5 users" in "25 users". */
  has(passage: string): boolean {
    const wanted = tokenize(passage.replace(OUTER_PUNCTUATION, ''))
      .join('')
      .replaceAll(JOINT, '');
    if (wanted === '') return false;
    let at = this.text.indexOf(wanted);
    while (
      at >= 0 &&
      !(this.isBoundary[at] && this.isBoundary[at + wanted.length])
    )
      at = this.text.indexOf(wanted, at + 1);
    return at >= 0;
  }
}
