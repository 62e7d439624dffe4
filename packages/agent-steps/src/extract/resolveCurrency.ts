import type { Offer } from '../model/pageFacts';
import { CURRENCY_OF_REGION, currenciesOf } from './currencies';
import type { Page } from './parsePage';

const CURRENCY_SETTING =
  /currency(?:[-_.]?(?:code|iso))?(?:&quot;|[\s"'\\:={]|active|content|value){1,12}([a-z]{3})\b/gi;
const MONEY =
  /\p{Sc}|pric|prix|preci|preis|pris|currenc|devise|moneda|dollar|peso|charge|bill|\bpay/iu;
/** Spoken in too many countries to tell the currency. */
const WORLD_LANGUAGE = /^(en|es|fr|ar)$/i;
/** Sold worldwide, so they say nothing about the country. */
const GENERIC_DOMAIN = /^(CO|AM|LA)$/;

/**
 * Gives offers with a sign such as `$` or `kr` the currency that the page means. The first source that names exactly
 * one possible currency decides, so a currency picker that lists several is skipped.
 */
export function resolveCurrencies(
  offers: Offer[],
  context: { page: Page; html: string; url: string; marked: string[] },
): Offer[] {
  if (offers.every(offer => !offer.currencySign)) return offers;
  const { page, html, url, marked } = context;
  const sources = [
    marked,
    [...html.matchAll(CURRENCY_SETTING)].map(match => match[1] ?? ''),
    findCodes(page.text),
    findNamedCurrencies(page.text, offers),
    [currencyOfDomain(url)],
    [currencyOfLocale(page.language)],
    [currencyOfLocale(page.meta.get('og:locale') ?? '')],
  ].map(codes => new Set(codes));
  return offers.map(({ currencySign, ...offer }) => {
    if (!currencySign) return offer;
    const possible = currenciesOf(currencySign);
    const [currency] =
      sources
        .map(codes => possible.filter(code => codes.has(code)))
        .find(codes => codes.length === 1) ?? [];
    return currency ? { ...offer, currency } : { ...offer, currencySign };
  });
}

/** A code such as CAD or ALL is also a word. In a sentence, it counts only beside an amount or a word for money. */
function findCodes(text: string): string[] {
  return [...text.matchAll(/\b[A-Z]{3}\b/g)].flatMap(({ 0: code, index }) => {
    const before = text
      .slice(Math.max(0, index - 60), index)
      .replace(/^[^]*[\n\t]/, '');
    const after = text.slice(index + 3, index + 63).replace(/[\n\t][^]*/, '');
    const isInSentence = /\p{Ll}{2}.* .*\p{Ll}{2}/u.test(before + after);
    const isAtAmount = /\d ?$/.test(before) || /^ ?\d/.test(after);
    return !isInSentence || isAtAmount || MONEY.test(before + after)
      ? code
      : [];
  });
}

/** Finds English names such as "Australian dollars". */
function findNamedCurrencies(text: string, offers: Offer[]): string[] {
  const names = new Intl.DisplayNames('en', { type: 'currency' });
  const lower = text.toLowerCase();
  const signs = new Set(offers.flatMap(offer => offer.currencySign ?? []));
  return [...signs]
    .flatMap(currenciesOf)
    .filter(code => lower.includes(`${names.of(code)}`.toLowerCase()));
}

function currencyOfDomain(url: string): string | undefined {
  const { hostname } = new URL(url);
  const region = hostname.split('.').at(-1)?.toUpperCase() ?? '';
  return GENERIC_DOMAIN.test(region) && !/\.com\.\w+$/.test(hostname)
    ? undefined
    : CURRENCY_OF_REGION.get(region);
}

function currencyOfLocale(tag: string): string | undefined {
  const [locale] =
    /^[a-z]{2}(?:-[a-z]{4})?(?:-[a-z]{2})?$/i.exec(tag.replace('_', '-')) ?? [];
  if (!locale || WORLD_LANGUAGE.test(locale)) return undefined;
  return CURRENCY_OF_REGION.get(
    new Intl.Locale(locale).maximize().region ?? '',
  );
}
