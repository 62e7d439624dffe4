/** One valid UTF-8 sequence (RFC 3629), or else one byte that is not ASCII. */
const SEQUENCE =
  /(?:[\xc2-\xdf]|\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|(?:[\xe1-\xec\xee\xef]|\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf])[\x80-\xbf]|[\x80-\xff]/g;
/** Valid text has no lone surrogates, so they can stand for invalid bytes. */
const RAW_BYTE = 0xdc00;

/** Characters that show as nothing or as a normal space, or that reorder the text around them. */
export const INVISIBLE =
  /((?:(?![\t ])[\p{Cc}\p{Cf}\p{Cs}\p{Z}\p{DI}\u2800])+)/u;

const toHex = (code: number) => code.toString(16).toUpperCase();

/** Decodes UTF-8 without losing invalid bytes. A diff can mix files in several encodings, so guessing one would mislead. */
export function decodeBytes(bytes: ArrayLike<number>): string {
  return Array.from(bytes, byte => String.fromCharCode(byte))
    .join('')
    .replace(SEQUENCE, found =>
      found.length === 1
        ? String.fromCharCode(RAW_BYTE + found.charCodeAt(0))
        : decodeURIComponent(
            found.replace(/./g, byte => `%${toHex(byte.charCodeAt(0))}`),
          ),
    );
}

/** E.g. `<U+202E>`, `<CR>`, or `<0xE9>` for a byte that is not UTF-8. */
export function formatInvisible(characters: string): string {
  return characters.replace(/./gsu, character => {
    const code = character.codePointAt(0) ?? 0;
    if (character === '\r') return '<CR>';
    return /\p{Cs}/u.test(character)
      ? `<0x${toHex(code - RAW_BYTE)}>`
      : `<U+${toHex(code).padStart(4, '0')}>`;
  });
}
