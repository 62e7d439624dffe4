import type { PlanTerms } from '../model/pageFacts';
import { type LocatedPrice, locatePrices } from './prices';
import { PERIOD_WORDS } from './vocabulary';

/** How far from its price a plan's terms can be, in characters. */
export const MAX_TERMS_DISTANCE = 200;
/** The price's own line and those below it. Further down are the plan's features. */
const MAX_LINES = 4;

const BILLED =
  'bill(?:ed|ing)|paid|pay(?:ment|ing)?|charged|invoiced|abgerechnet|abrechnung|zahlung|factur\\p{L}+|cobrad[oa]|fatura\\p{L}+|fattura\\p{L}+';
const CONTRACT = '(?:commitment|contract|term|plan|subscription)\\b';
const billed = (interval: string): string =>
  `(?:${BILLED})(?: (?:as|at|on|once|an?|per|every|each)){0,3} ?/? ?(?:${interval})|(?:${interval}) (?:${BILLED})`;

/** The first that matches counts: a yearly contract may be billed monthly. */
const COMMITMENTS = Object.entries({
  '3-year contract': `(?:3[- ]year|36[- ]month) ${CONTRACT}`,
  '2-year contract': `(?:2[- ]year|24[- ]month) ${CONTRACT}`,
  'billed yearly': billed(
    'annual(?:ly|e|mente)?|year(?:ly)?|yr|jährlich(?:er?)?|annuel(?:le(?:ment)?)?|anual(?:mente)?',
  ),
  'yearly contract': `(?:annual|yearly|(?:1|one)[- ]year|12[- ]month) ${CONTRACT}`,
  'billed quarterly': billed('quarter(?:ly)?|vierteljährlich(?:er?)?'),
  'billed monthly': `month[- ]to[- ]month|${billed(
    'month(?:ly)?|monatlich(?:er?)?|mensuel(?:le(?:ment)?)?|mensu?al(?:mente)?|mensil(?:e|mente)',
  )}`,
}).map(([name, words]) => ({
  name,
  // In "per month billed yearly", the month is the price's period.
  pattern: new RegExp(
    `(?<![\\p{L}\\d])(?!(?:month|year|yr) (?!to ))(?:${words})(?!\\p{L})`,
    'iu',
  ),
}));

/** The rest of such a clause is about another way to pay: "save 20% when billed yearly". */
const ALTERNATIVE =
  /\b(?:or|oder|ou|no|without|save|off|discount|free)\b[^\n,.()·–—]*/gi;
const PERIODS_AND_COMMITMENTS = new RegExp(
  [...COMMITMENTS.map(({ pattern }) => pattern), ...Object.values(PERIOD_WORDS)]
    .map(({ source }) => source)
    .join('|'),
  'giu',
);
/** It must come first, because "10 GB per user" is a feature. */
const UNIT =
  /^[^\p{L}\d]*?(?:\/\s?|(?:per|pro|par|por|je|for each)\s|(?=(?:user|seat) ?\n))((?:\d[\d,.]{0,8}k? )?\p{L}{2,20}(?: (?!(?:and|und|et|y|e|for|with|when|if|on|in|per|plus|incl|excl)\b)\p{L}{2,20})?)/iu;

/** Reads what a price is per, and its billing commitment, from the plan's text around it. */
export function readPlanTerms(
  amount: number,
  text: { before: string; after: string },
): PlanTerms {
  const [before = '', after = ''] = [
    // What follows an earlier price describes that one, unless it is a label for this one.
    locatePrices(text.before, 1).length > 0
      ? (/\n.*:\s*$/.exec(text.before)?.[0] ?? '')
      : text.before,
    cutAtNextPrice(text.after, amount).split('\n', MAX_LINES).join('\n'),
  ].map(part => part.replace(/[^\S\n]+/g, ' ').replace(ALTERNATIVE, ''));
  const unit = UNIT.exec(
    after
      // Neither a currency code nor a line such as "Pro features" is a unit.
      .replace(
        /^\s?[A-Z]{3}\b(?<!PER|PRO|PAR|POR)|\nPro (?!Monat|Jahr|(?:Ben|N)utzer).*/g,
        '',
      )
      .replace(PERIODS_AND_COMMITMENTS, '\n'),
  )?.[1]?.toLowerCase();
  const [leading, rival] = findCommitments(before);
  // Two commitments above a price are the buttons of a toggle.
  const commitment = findCommitments(after)[0] ?? (rival ? undefined : leading);
  return { unit, commitment };
}

/** For a price outside of a plan's card. */
export function readTermsAfter(
  text: string,
  price: LocatedPrice | undefined,
): PlanTerms {
  if (!price) return {};
  const after = text.slice(price.end, price.end + MAX_TERMS_DISTANCE);
  return readPlanTerms(price.amount, { before: '', after });
}

function findCommitments(text: string): string[] {
  return COMMITMENTS.filter(({ pattern }) => pattern.test(text)).map(
    ({ name }) => name,
  );
}

function cutAtNextPrice(text: string, amount: number): string {
  const [next, later] = locatePrices(text, 2);
  if (!next) return text;
  const own = text.slice(0, next.start);
  // Both amounts share the terms in "$15 $20 per seat", and in "$9 per month, $108 billed yearly".
  const isYearlyTotal = Math.abs(next.amount / 12 / amount - 1) < 0.05;
  return /^[ \t–-]*$/.test(own) || isYearlyTotal
    ? `${own}${text.slice(next.end, later?.start)}`
    : own.replace(/\n.*:\s*$/, '');
}
