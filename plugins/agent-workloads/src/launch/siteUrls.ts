/** What follows a host: a port, a path, a query or nothing. */
const REST = '(:\\d+)?([/?#]\\S*)?';
const WITH_SCHEME = /^https?:\/\/\S+$/i;
const HOST_ONLY = new RegExp(
  `^([\\p{L}\\p{N}]([-\\p{L}\\p{N}]*[\\p{L}\\p{N}])?\\.)+\\p{L}{2,}${REST}$`,
  'u',
);

const isUrl = (text: string) => WITH_SCHEME.test(text) || HOST_ONLY.test(text);

/**
 * Strips surrounding punctuation, but keeps a closing parenthesis that has a
 * matching opening one.
 */
const stripPunctuation = (word: string) =>
  word.replace(/^[<("']+/, '').replace(/([>"',;]|(?<!\([^()]*)\))+$/, '');

/**
 * Extracts URLs from pasted text, such as a table column or a comma-separated
 * list. `others` are the remaining words. A line without a URL is kept, so that
 * validation can flag it.
 */
export function splitSites(pasted: string): {
  sites: string[];
  others: string[];
} {
  const lines = pasted
    .split(/[\r\n]+/)
    .map(line => line.trim())
    .filter(Boolean);
  const parts = lines.map(line => {
    const words = line
      // A comma may belong to an address, unless another address follows. It never belongs to a host.
      .split(/\s+|[,;](?=https?:\/\/)/i)
      .flatMap(word => word.split(/(?<=^(?:https?:\/\/)?[^/?#]*)[,;]/i))
      .map(stripPunctuation)
      .filter(Boolean);
    return words.some(isUrl)
      ? {
          sites: words.filter(isUrl),
          others: words.filter(word => !isUrl(word)),
        }
      : { sites: [line], others: [] };
  });
  return {
    sites: parts.flatMap(({ sites }) => sites),
    others: parts.flatMap(({ others }) => others),
  };
}

/**
 * Normalizes a URL: `Shop.example/ä` becomes `https://shop.example/%C3%A4`.
 * Other input is only trimmed.
 */
export function normalizeUrl(typed: string): string {
  const text = stripPunctuation(typed.trim());
  if (!isUrl(text)) return typed.trim();
  const [, scheme = 'https://', authority = '', rest = ''] =
    /^(https?:\/\/)?([^/?#]*)(.*)$/is.exec(text) ?? [];
  const host = toAsciiHost(authority);
  const path = rest.startsWith('/') || rest === '' ? rest : `/${rest}`;
  return host === undefined
    ? text
    : `${scheme.toLowerCase()}${host}${path.replace(
        /[^\x21-\x7e]+/gu,
        encodeURIComponent,
      )}`;
}

/**
 * Converts a host such as `müller.example` to Punycode. Undefined if it is
 * invalid or includes user info.
 */
function toAsciiHost(authority: string): string | undefined {
  const [, name = '', port = ''] = /^(.*?)(:\d+)?$/.exec(authority) ?? [];
  if (!/^[-.\p{L}\p{N}]+$/u.test(name)) return undefined;
  if (/^[-.a-z0-9]+$/i.test(name)) return `${name.toLowerCase()}${port}`;
  try {
    return `${new URL(`https://${name}`).hostname}${port}`;
  } catch {
    return undefined;
  }
}
