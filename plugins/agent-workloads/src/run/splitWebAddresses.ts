/** An address ends where a list goes on with the next one. */
const ADDRESS = /(?<![\w+.-])(https?:\/\/(?:(?![,;|]https?:)[^\s<>"`])+)/;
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
  const count = (character: string) => match.split(character).length;
  const unopened = new Map(
    Object.entries(OPENERS).map(([closer, opener]) => [
      closer,
      count(closer) - count(opener),
    ]),
  );
  let end = match.length;
  for (; CLOSERS.includes(match.charAt(end - 1)); end--) {
    const closer = match.charAt(end - 1);
    const surplus = unopened.get(closer);
    if (surplus === undefined) continue;
    if (surplus <= 0) break;
    unopened.set(closer, surplus - 1);
  }
  return match.slice(0, end);
}

/** A masked or escaped address leads nowhere. A user name or an invisible character can disguise where one leads. */
function isLinkable(address: string): boolean {
  if (/\*\*\*|\\|\p{C}/u.test(address)) return false;
  try {
    const { username, password } = new URL(address);
    return !username && !password;
  } catch {
    return false;
  }
}
