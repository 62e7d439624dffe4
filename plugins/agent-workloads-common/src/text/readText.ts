import { analyse } from 'chardet';

/** The decoded text of a file, with its encoding. @public */
export interface TextReading {
  /** The file's content, without a byte-order mark. */
  text: string;
  /** The encoding, such as `utf-8` or `windows-1252`. */
  encoding: string;
  /** True if the encoding was guessed, in which case some characters may be wrong. */
  guessed: boolean;
}

/** Enough bytes to recognise an encoding. */
const SAMPLE = 64 * 1024;

/** Programs for the web read these as Windows-1252, and short texts in it are often taken for them. */
const LIKE_WINDOWS_1252 = /^(ascii|iso-8859-(1|9)|windows-1257)$/;

/** The confidence in each Asian encoding in which a text is valid, but too short to recognise it. */
const UNSURE = 10;

/**
 * Decodes a text file in UTF-8 or UTF-16, with or without a byte-order mark. Guesses the encoding of any other
 * file.
 * @public
 */
export function readText(bytes: Uint8Array): TextReading {
  const unicode = unicodeOf(bytes);
  try {
    const text = new TextDecoder(unicode, { fatal: true }).decode(bytes);
    return { text, encoding: unicode, guessed: false };
  } catch {
    const encoding = guessEncoding(bytes);
    const text = new TextDecoder(encoding).decode(bytes);
    return { text, encoding, guessed: true };
  }
}

/**
 * Decodes a text file without guessing its encoding, for content that is approved or executed.
 * @returns the text, or a problem if the file is not valid UTF-8 or UTF-16
 * @public
 */
export function readExactText(
  bytes: Uint8Array,
): { text: string } | { problem: string } {
  const { text, encoding, guessed } = readText(bytes);
  if (!guessed) return { text };
  const reason =
    encoding === 'utf-8'
      ? 'some of its bytes are no characters'
      : `it looks like ${encoding}`;
  return { problem: `it is not UTF-8: ${reason}. Save it as UTF-8` };
}

/** UTF-16 has a mark, or a zero byte in each of its first letters. */
function unicodeOf([first, second]: Uint8Array): string {
  if (first === undefined || second === undefined) return 'utf-8';
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0))
    return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0))
    return 'utf-16be';
  return 'utf-8';
}

function guessEncoding(bytes: Uint8Array): string {
  // A long file may begin with plain letters only.
  const special = bytes.findIndex(byte => byte > 0x7f);
  const from = Math.max(0, special - SAMPLE / 2);
  const sample = bytes.subarray(from, from + SAMPLE);
  const [best] = analyse(sample);
  const name = best?.name.toLowerCase() ?? '';
  const isSure = Number(best?.confidence) > UNSURE || looksAsian(sample);
  if (!isSure || LIKE_WINDOWS_1252.test(name)) return 'windows-1252';
  if (name === 'iso-8859-2') return 'windows-1250';
  try {
    return new TextDecoder(name).encoding;
  } catch {
    return 'windows-1252';
  }
}

/** In other languages, most letters are plain. */
function looksAsian(bytes: Uint8Array): boolean {
  const special = bytes.filter(byte => byte > 0x7f).length;
  return bytes.length > 3 && special > bytes.length / 2;
}
