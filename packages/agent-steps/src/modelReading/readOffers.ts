import { z } from 'zod';
import { normalizeName } from '../analysis/identity';
import { readTermsAfter } from '../extract/planTerms';
import { findPrices, locatePrices, parseAmount } from '../extract/prices';
import type { FactsFile, FactsPage } from '../model/facts';
import {
  BILLING_PERIODS,
  type Offer,
  type PlanTerms,
} from '../model/pageFacts';
import type { ModelRequest } from '../ports';
import { jsonRequest, parseJsonAnswer } from './json';

const MAX_OFFERS = 50;

const answerSchema = z.object({ offers: z.array(z.unknown()).default([]) });
const suggestionSchema = z.object({
  name: z.string().trim().min(2).max(200),
  price: z.union([z.number(), z.string()]),
  period: z.enum(BILLING_PERIODS).optional().catch(undefined),
});

/** Pages that gave no row although they may have a price. Known misses come first. */
export function choosePages(facts: FactsFile): FactsPage[] {
  const misses = new Set(
    facts.pagesWithoutRow.filter(({ isMiss }) => isMiss).map(({ url }) => url),
  );
  const readable = facts.pages.filter(
    ({ facts: page }) =>
      page?.offers.length === 0 &&
      page.kind !== 'bot-check' &&
      /\d/.test(page.excerpt ?? ''),
  );
  return [
    ...readable.filter(({ url }) => misses.has(url)),
    ...readable.filter(page => !misses.has(page.url) && page.facts?.prices[0]),
  ];
}

export function offersRequest(excerpt: string): ModelRequest {
  return jsonRequest(
    [
      'You read the text of a web page and list the products or plans that this page sells, with their current prices.',
      'Copy each name and each amount exactly as the page writes it. Leave out shipping costs, discounts and recommendations.',
      `Use this form: {"offers": [{"name": "…", "price": "…", "period": null}]}. For a subscription, period is one of ${BILLING_PERIODS.join(
        ', ',
      )}, with one offer for each period. If the page sells nothing, offers is empty.`,
    ].join('\n'),
    { text: excerpt },
  );
}

/** Keeps the offers whose name and amount both occur in the page's text. Undefined if the answer is not the JSON asked for. */
export function verifyOffers(
  answer: string,
  excerpt: string,
): { offers: Offer[]; discarded: number } | undefined {
  const suggestions = parseJsonAnswer(answer, answerSchema)?.offers;
  if (!suggestions) return undefined;
  const offers = suggestions
    .slice(0, MAX_OFFERS)
    .flatMap(suggestion => verifyOffer(suggestion, excerpt) ?? []);
  return { offers, discarded: suggestions.length - offers.length };
}

function verifyOffer(suggestion: unknown, excerpt: string): Offer | undefined {
  const { data } = suggestionSchema.safeParse(suggestion);
  if (!data) return undefined;
  const { name, period } = data;
  const price =
    typeof data.price === 'number' ? data.price : findNumbers(data.price)[0];
  const words = normalizeName(name);
  if (!/\p{L}/u.test(words) || !containsWords(normalizeName(excerpt), words))
    return undefined;
  // The currency is the page's, whatever the model says. A number in the name is no price.
  const shown = findPrices(excerpt).find(({ amount }) => amount === price);
  const others = findNumbers(excerpt.replaceAll(name, ' '));
  if (price === undefined || !(shown || others.includes(price)))
    return undefined;
  const { currency, sign: currencySign } = shown ?? {};
  const terms = period && findTerms(excerpt, name, price);
  return {
    name,
    price,
    currency,
    currencySign,
    period,
    terms,
    source: 'model',
  };
}

/** Like the currency, the terms come from the page. */
function findTerms(excerpt: string, name: string, price: number): PlanTerms {
  const text = excerpt.slice(Math.max(0, excerpt.indexOf(name)));
  const found = locatePrices(text, text.length).find(
    ({ amount }) => amount === price,
  );
  return readTermsAfter(text, found);
}

/** Whole words count, except in scripts that write no spaces between them. */
function containsWords(text: string, words: string): boolean {
  return /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u.test(words)
    ? text.includes(words)
    : ` ${text} `.includes(` ${words} `);
}

function findNumbers(text: string): number[] {
  const numbers = text.match(/\d+(?:[.,]\d+|[ \u00a0\u202f']\d{3}\b)*/g) ?? [];
  return numbers.flatMap(number => parseAmount(number) ?? []);
}
