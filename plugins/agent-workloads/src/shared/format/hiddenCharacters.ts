import { formatInvisible, INVISIBLE } from './characters';

/** A piece of a value. Together, the pieces are the whole value. */
export type ValuePart = { text: string; isHidden: boolean };

const anyScript = (scripts: string) =>
  `[${scripts.replace(/(\w+) ?/g, String.raw`\p{scx=$1}`)}]`;

/** Writing that needs invisible characters. */
const INTENDED = [
  // Flags of regions, keycaps, and other emoji.
  String.raw`\u{1f3f4}[\u{e0061}-\u{e007a}]{4,6}\u{e007f}`,
  String.raw`[#*\d]\ufe0f\u20e3`,
  String.raw`\p{ExtPict}[\ufe0e\ufe0f\p{EMod}]?(?:\u200d(?=\p{ExtPict}))?`,
  // Joiners, as in Persian and Indic scripts.
  String.raw`(?!${anyScript(
    'Latn Grek Cyrl Hani Kana Hira Hang Zyyy Zinh',
  )})[\p{L}\p{M}][\u200c\u200d]+`,
  String.raw`${anyScript('Arab Hebr')}[.!?]?[\u200e\u200f]`,
  // Word breaks in scripts without spaces.
  String.raw`${anyScript('Thai Laoo Khmr Mymr')}\u200b(?=\p{L})`,
  String.raw`${anyScript('Hani Kana Hira Mong')}[\p{VS}\u180e\u202f\u3000]`,
  String.raw`\r?\n`,
].join('|');
/** Only invisible characters that aren't intended match the group. */
const SCANNER = new RegExp(
  `${INTENDED}|${INVISIBLE.source.replace(')+)', '))')}`,
  'gu',
);

const NAMES: Partial<Record<string, string>> = {
  '\n': '<line break>',
  '\t': '<tab>',
  ' ': '<space>',
};

/** Finds what people can't see in a value, and so hardly mean: invisible characters, and white space around a single line. */
export function splitHiddenCharacters(
  value: string,
  /** The value may have several lines, even if it doesn't yet. */
  isText = false,
): ValuePart[] {
  // Indentation and a last line end belong to a text, such as a script or a key.
  const hasLines = isText || value.trim().includes('\n');
  const end = hasLines ? value.length : value.trimEnd().length;
  const start = hasLines
    ? 0
    : Math.min(end, value.length - value.trimStart().length);
  const parts: ValuePart[] = [];
  let position = 0;
  const addUpTo = (next: number, isHidden: boolean) => {
    const text = value.slice(position, next);
    const last = parts.at(-1);
    position = next;
    if (last?.isHidden === isHidden) last.text += text;
    else if (text) parts.push({ text, isHidden });
  };
  addUpTo(start, true);
  for (const match of value.slice(start, end).matchAll(SCANNER)) {
    if (!match[1]) continue;
    addUpTo(start + match.index, false);
    addUpTo(position + match[1].length, true);
  }
  addUpTo(end, false);
  addUpTo(value.length, true);
  return parts;
}

export function hasHiddenCharacters(value: string): boolean {
  return splitHiddenCharacters(value).some(({ isHidden }) => isHidden);
}

/** E.g. `<line break>`, `<U+200B>` or `<space>×3`. */
export function formatHidden(characters: string): string {
  return characters.replace(/(.)\1*/gsu, (run, character: string) => {
    const name = NAMES[character] ?? formatInvisible(character);
    const count = run.length / character.length;
    return count > 1 ? `${name}×${count}` : name;
  });
}

/** The value with its hidden characters spelled out, where it can only be shown as plain text. */
export function spellOutHidden(value: string): string {
  return splitHiddenCharacters(value)
    .map(({ text, isHidden }) => (isHidden ? formatHidden(text) : text))
    .join('');
}

/** The value as it looks. What only resembles a space or a line end becomes a real one, so that words stay apart. */
export function removeHidden(value: string, isText = false): string {
  const cleaned = splitHiddenCharacters(value, isText)
    .map(({ text, isHidden }) =>
      isHidden
        ? text
            .replace(/[\r\v\u0085\u2028\u2029]/g, '\n')
            .replace(/\p{Zs}/gu, ' ')
            .replace(/[^\n ]/g, '')
        : text,
    )
    .join('');
  return isText || cleaned.trim().includes('\n') ? cleaned : cleaned.trim();
}
