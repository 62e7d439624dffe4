/** A BEGIN and an END line that are further apart don't belong to one key. */
const MAX_KEY_LENGTH = 16 * 1024;
const BEGIN = '-----BEGIN';
const END = '-----END';
const BOUNDARY = /-----(?:BEGIN|END) [A-Z ]{0,40}PRIVATE KEY-----/g;
/** Base64, also with JSON's escapes. */
const KEY_MATERIAL = /[A-Za-z0-9+/=\\]{16,}/g;
const LONG_KEY_MATERIAL = /[A-Za-z0-9+/=\\]{64,}/g;
const FULL_KEY_LINE = /[A-Za-z0-9+/]{64}/;
/** Leaves room for the headers of an encrypted key, and for a log's prefixes. */
const NEARBY_LENGTH = 512;

/**
 * Replaces each private key by `***`, and says how many lines it had. A BEGIN or END line alone may belong to a cut
 * key or be a mere mention, so the lines next to it stay, and only the Base64 in them is masked.
 */
export function maskPrivateKeys(
  text: string,
  maskOthers: (text: string) => string,
): string {
  const keyless = replaceKeys(text);
  const parts = keyless.split(new RegExp(`(${BOUNDARY.source})`));
  // The odd parts are the boundaries that are left.
  return parts
    .map((part, index) => {
      if (index % 2 === 1) return part;
      // Other secrets come first, because they can't be recognized once a part of them is masked.
      let masked = maskOthers(part);
      if (parts[index - 1]?.startsWith(BEGIN)) masked = maskStart(masked);
      if (parts[index + 1]?.startsWith(END)) masked = maskEnd(masked);
      return masked;
    })
    .join('');
}

/** Where a key begins whose END line may still follow. */
export function findOpenKey(text: string): number | undefined {
  const last = [...text.matchAll(BOUNDARY)].at(-1);
  return last?.[0].startsWith(BEGIN) &&
    text.length - last.index <= MAX_KEY_LENGTH
    ? last.index
    : undefined;
}

/** Whether these lines may be the rest of a key, as at the start of a log's tail. Its last line can be shorter. */
export function mayBeRestOfKey(text: string): boolean {
  if (text.length > MAX_KEY_LENGTH) return false;
  const [first = '', ...others] = text.trimEnd().split('\n');
  return [first, ...others.slice(0, -1)].every(line =>
    FULL_KEY_LINE.test(line),
  );
}

function replaceKeys(text: string): string {
  let replaced = '';
  let position = 0;
  let begin: number | undefined;
  for (const { 0: boundary, index } of text.matchAll(BOUNDARY)) {
    if (
      begin !== undefined &&
      boundary.startsWith(END) &&
      index - begin <= MAX_KEY_LENGTH
    ) {
      replaced +=
        text.slice(position, begin) + describeKey(text.slice(begin, index));
      position = index + boundary.length;
    }
    begin = boundary.startsWith(BEGIN) ? index : undefined;
  }
  return replaced + text.slice(position);
}

function describeKey(content: string): string {
  const lines = content.split(/\r\n?|\n/).length;
  return lines > 1
    ? `*** [portal: ${lines} lines are masked as a private key]`
    : '***';
}

/** Beside a mere mention, short runs of letters and slashes are names and paths, which approvers must read. */
function choosePattern(nearby: string): RegExp {
  const runs =
    nearby.match(/[A-Za-z0-9+/]{64,}|^[ \t]*[A-Za-z0-9+/=\\]{16,}$/gm) ?? [];
  // Digests and ruled lines don't mix cases.
  const hasKeyLine = runs.some(run => /[a-z]/.test(run) && /[A-Z]/.test(run));
  return hasKeyLine ? KEY_MATERIAL : LONG_KEY_MATERIAL;
}

function maskStart(text: string): string {
  return (
    text
      .slice(0, MAX_KEY_LENGTH)
      .replace(choosePattern(text.slice(0, NEARBY_LENGTH)), '***') +
    text.slice(MAX_KEY_LENGTH)
  );
}

function maskEnd(text: string): string {
  return (
    text.slice(0, -MAX_KEY_LENGTH) +
    text
      .slice(-MAX_KEY_LENGTH)
      .replace(choosePattern(text.slice(-NEARBY_LENGTH)), '***')
  );
}
