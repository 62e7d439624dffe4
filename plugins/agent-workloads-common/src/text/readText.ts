/** The text of a file without its byte-order mark, or why it has none. @public */
export type TextReading = { text: string } | { problem: string };

/** By the first two bytes. */
const MARKED_ENCODINGS: Record<string, string> = {
  '255,254': 'utf-16le',
  '254,255': 'utf-16be',
};
const NOT_UTF_8 = { problem: 'it is not UTF-8. Save it as UTF-8' };

/**
 * Decodes a file in UTF-8, or in UTF-16 with a byte-order mark. `mayBeCut` is for text that is only displayed, such as
 * the output of `tail -c`: half a character at either end becomes U+FFFD.
 * @public
 */
export function readText(
  bytes: Uint8Array,
  { mayBeCut = false }: { mayBeCut?: boolean } = {},
): TextReading {
  const encoding = MARKED_ENCODINGS[bytes.subarray(0, 2).join()] ?? 'utf-8';
  const start = mayBeCut ? bytes.subarray(0, 4).findIndex(startsCharacter) : 0;
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(
      bytes.subarray(Math.max(start, 0)),
      { stream: mayBeCut },
    );
    // UTF-16 without a mark can be valid UTF-8, with a zero beside each letter.
    if (text.includes('\0')) return NOT_UTF_8;
    return { text: mayBeCut ? new TextDecoder(encoding).decode(bytes) : text };
  } catch {
    return NOT_UTF_8;
  }
}

function startsCharacter(byte: number): boolean {
  return byte < 0x80 || byte > 0xbf;
}
