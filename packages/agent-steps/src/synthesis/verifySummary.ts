import { parseAmount } from '../extract/prices';

/** A number, or a word. */
const TOKEN = /\p{N}+(?:[.,]\p{N}+)*|[\p{L}\p{M}]+/gu;
const NUMBER_WORDS =
  'zero one two three four five six seven eight nine ten eleven twelve'.split(
    ' ',
  );
const LARGE_NUMBER =
  /^(?:\w+teen|(?:twen|thir|for|fif|six|seven|eigh|nine)ty|hundred|thousand|[mb]illion|trillion)$/;
/** Capitalized at the start of a sentence without being a name. Any other unknown word is flagged there too. */
const SENTENCE_STARTERS = new Set(
  `a about according across additionally after all also although among an and any apart as at based because before
  both but by check compared consider data despite due each either even every except few finally first for from further
  given here however i if in instead it its many meanwhile more most much neither no none nor not notably note
  nothing of on one only or other others otherwise our overall per please price prices pricing product products second
  several shop shops similarly since so some still such that the their then there therefore these they this those though
  thus to unfortunately unlike we what when where whereas whether which while who with within without yes yet you your`.split(
    /\s+/,
  ),
);

/**
 * Lists the names and numbers of a model's text that occur nowhere in its sources. It can't tell whether the text
 * relates them correctly.
 */
export function findUnverified(
  text: string,
  sources: readonly string[],
): string[] {
  const known = sources.flatMap(source => source.match(TOKEN) ?? []);
  const words = new Set(known.map(word => word.toLowerCase()));
  const numbers = new Set(
    // Models say 0.9 as 90 %.
    known
      .filter(isNumber)
      .flatMap(readNumber)
      .flatMap(number => (number < 1 ? [number, round(number * 100)] : number)),
  );
  const tokens: string[] = text.match(TOKEN) ?? [];
  const isVerified = (token: string): boolean => {
    const lower = token.toLowerCase();
    if (words.has(lower)) return true;
    if (isNumber(token))
      return readNumber(token).some(number => numbers.has(number));
    // "One" is mostly a pronoun.
    if (NUMBER_WORDS.indexOf(lower) > 1)
      return numbers.has(NUMBER_WORDS.indexOf(lower));
    if (LARGE_NUMBER.test(lower)) return false;
    return (
      token === lower || SENTENCE_STARTERS.has(lower) || tokens.includes(lower)
    );
  };
  return [...new Set(tokens.filter(token => !isVerified(token)))];
}

export function markUnverified(
  text: string,
  unverified: readonly string[],
): string {
  return text.replace(TOKEN, token =>
    unverified.includes(token) ? `${token} [?]` : token,
  );
}

function isNumber(token: string): boolean {
  return /^\p{N}/u.test(token);
}

/** `1.200` can mean two numbers. */
function readNumber(token: string): number[] {
  return [Number(token), parseAmount(token) ?? NaN].filter(Number.isFinite);
}

function round(number: number): number {
  return Number(number.toFixed(6));
}
