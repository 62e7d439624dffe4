import { createHash } from 'node:crypto';
import canonicalize from 'canonicalize';

/** JSON by RFC 8785: equal values have equal text, in any order of their keys. */
export function canonicalJson(value: unknown): string {
  const text = canonicalize(value);
  if (text === undefined) throw new TypeError('A digest needs a JSON value');
  return text;
}

/** Lower-case hex SHA-256 of a text. */
export function sha256Hex(text: string): string {
  return createHash('sha256').update(text, 'utf8').digest('hex');
}

/** `sha256:<hex>` of a value's canonical JSON. */
export function computeDigest(value: unknown): string {
  return `sha256:${sha256Hex(canonicalJson(value))}`;
}
