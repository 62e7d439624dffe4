import { findForbiddenCharacter } from './characters';

const MAX_PREFIX = 200;

/**
 * Validates the name of an S3 bucket.
 * @returns what is wrong with it, or undefined
 * @public
 */
export function validateBucket(value: string): string | undefined {
  const forbidden = findForbiddenCharacter(value);
  if (forbidden) {
    return `The bucket's name contains ${forbidden}; use lower-case letters, digits, "-" and "."`;
  }
  if (value.length < 3 || value.length > 63) {
    return `The bucket's name has ${value.length} characters; 3 to 63 are allowed`;
  }
  if (!/^[a-z0-9][-a-z0-9.]*[a-z0-9]$/.test(value)) {
    return 'The bucket\'s name must consist of lower-case letters, digits, "-" and ".", and start and end with a letter or digit';
  }
  if (/\.\.|\.-|-\./.test(value)) {
    return 'The bucket\'s name has an empty or hyphen-edged part between its dots ("..", ".-" or "-."), which S3 refuses';
  }
  if (/^[0-9]+(\.[0-9]+){3}$/.test(value)) {
    return "The bucket's name is written like an IP address, which S3 refuses";
  }
  return undefined;
}

const SEGMENT = /^[a-zA-Z0-9_][-a-zA-Z0-9_]*(\.[-a-zA-Z0-9_]+)*$/;

/**
 * Validates the key prefix of a workload's artifacts: segments of letters, digits, "-", "_" and single dots, separated
 * by "/".
 * @returns what is wrong with it, or undefined
 * @public
 */
export function validatePrefix(value: string): string | undefined {
  if (value === '') {
    return 'The prefix is empty';
  }
  const forbidden = findForbiddenCharacter(value);
  if (forbidden) {
    return `The prefix contains ${forbidden}; use letters, digits, "-", "_", single dots and "/"`;
  }
  if (value.length > MAX_PREFIX) {
    return `The prefix is ${value.length} characters long; at most ${MAX_PREFIX} are allowed`;
  }
  if (value.startsWith('/') || value.endsWith('/') || value.includes('//')) {
    return 'The prefix must not start or end with "/" or contain "//"';
  }
  const bad = value.split('/').find(segment => !SEGMENT.test(segment));
  if (bad !== undefined) {
    return `The prefix has the part "${bad}"; each part starts with a letter, digit or "_" and goes on with letters, digits, "-", "_" and single dots, so "." and ".." are not possible`;
  }
  return undefined;
}

/** Escapes that a later decoder may turn into a dot, slash, backslash, control character or another escape. */
const ENCODED = /%(2e|2f|5c|25|[01][0-9a-f]|7f)/i;
/** Invisible characters, except those that join letters and emoji. */
const INVISIBLE = /(?![\u200c\u200d])[\p{C}\p{Zl}\p{Zp}]/u;
/** Some fonts show them as slashes. They also stand in fractions, e.g. in "½" after normalization. */
const LIKE_SLASH = /[\u2044\u2215]/g;
/** The limit of S3. */
const MAX_KEY_BYTES = 1024;
/** Nearly every key is like this, and needs no further checks. A large run has thousands. */
const ORDINARY_KEY = /^[\w-][\w.-]*(\/[\w-][\w.-]*)*$/;

/**
 * Returns whether an S3 key is inside the folder `prefix`, and stays there after URL decoding or Unicode
 * normalization. Rejects absolute keys, invisible characters, backslashes, encoded dots or slashes, and empty,
 * "." or ".." segments. The trailing slash of `prefix` is optional, and an empty prefix matches no key.
 * @public
 */
export function isSafeKey(key: string, prefix: string): boolean {
  const folder = prefix.endsWith('/') ? prefix : `${prefix}/`;
  if (folder === '/' || !key.startsWith(folder) || key === folder) return false;
  if (key.length <= MAX_KEY_BYTES && ORDINARY_KEY.test(key)) return true;
  return (
    new TextEncoder().encode(key).length <= MAX_KEY_BYTES &&
    !INVISIBLE.test(key) &&
    !ENCODED.test(key) &&
    hasPlainSegments(key) &&
    hasPlainSegments(key.normalize('NFKC').replace(LIKE_SLASH, '/')) &&
    key.split('/').length === key.normalize('NFKC').split('/').length
  );
}

function hasPlainSegments(key: string): boolean {
  return (
    !key.includes('\\') &&
    key.split('/').every(part => !['', '.', '..'].includes(part.trim()))
  );
}
