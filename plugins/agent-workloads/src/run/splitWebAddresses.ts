const ADDRESS = /(?<![\w+.-])(https?:\/\/[^\s<>"`\\]+)/;
/** What ends the sentence, quote or list that an address is in. */
const CLOSERS = ".,;:!?')]}";
const OPENERS: Readonly<Record<string, string>> = { ')': '(', ']': '[' };

/** Splits a text into the http and https addresses that are safe to link to, and the rest. */
export function splitWebAddresses(
  text: string,
): Array<{ text: string; isAddress: boolean }> {
  return text
    .split(ADDRESS)
    .flatMap((part, index) => {
      // `split` with a capture group puts every match at an odd index.
      const address = index % 2 === 1 ? trimPunctuation(part) : '';
      const length = isLinkable(address) ? address.length : 0;
      return [
        { text: part.slice(0, length), isAddress: true },
        { text: part.slice(length), isAddress: false },
      ];
    })
    .filter(part => part.text !== '');
}

function trimPunctuation(match: string): string {
  let end = match.length;
  for (; CLOSERS.includes(match.charAt(end - 1)); end--) {
    const opener = OPENERS[match.charAt(end - 1)];
    if (opener && match.includes(opener)) break;
  }
  return match.slice(0, end);
}

/** A masked address leads nowhere. A user name or an invisible character can disguise where one leads. */
function isLinkable(address: string): boolean {
  if (/\*\*\*|\p{C}/u.test(address)) return false;
  try {
    const { username, password } = new URL(address);
    return !username && !password;
  } catch {
    return false;
  }
}
