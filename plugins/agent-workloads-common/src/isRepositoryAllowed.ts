/**
 * Whether `repository` is one of the comma-separated repository or organization URLs in `allowed`, or lies below one.
 * URLs are compared by whole path segments, ignoring case. An empty list allows nothing.
 *
 * @public
 */
export function isRepositoryAllowed(
  repository: string,
  allowed: string,
): boolean {
  const segments = toSegments(repository);
  if (!segments) return false;
  return allowed
    .split(',')
    .some(entry =>
      toSegments(entry.trim())?.every((segment, i) => segment === segments[i]),
    );
}

/** The origin and the path's segments. Not `new URL`, which resolves `..` and so reads a URL differently from Git. */
function toSegments(url: string): string[] | undefined {
  const match =
    /^(https?:\/\/[^/@\\?#\s]+|file:\/\/(?=\/))(\/[^\\?#\s]*)?$/.exec(
      url.toLowerCase(),
    );
  if (!match) return undefined;
  const [, origin = '', path = ''] = match;
  const segments = path
    .replace(/(\.git)?\/*$/, '')
    .split('/')
    .slice(1);
  if (segments.some(segment => /^(\.|%2e){0,2}$|%2f|%5c/.test(segment)))
    return undefined;
  return [
    origin.replace(/^(https:.*):443$|^(http:.*):80$/, '$1$2'),
    ...segments,
  ];
}
