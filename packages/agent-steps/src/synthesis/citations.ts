import { listReadablePages } from '../analysis/readablePages';
import type { FactsFile } from '../model/facts';
import { link, quoteModel } from './markdown';
import { markUnverified } from './verifySummary';

/** Together they fit the context of a small model. */
const MAX_PAGES = 12;
const MAX_CHARACTERS = 24_000;
const MAX_HEADINGS = 15;

/** "[2]", "[1, 3]", "[1-3]" or "[page 2]". */
const CITATION = /(\[(?:pages? )?\d+(?:(?:, ?|[-–])\d+)*\])/gi;

/** A page as the model gets it. */
export interface PageText {
  number: number;
  url: string;
  title: string;
  description: string;
  text: string;
}

/** Empty unless the run analyzes the site. */
export function listPageTexts(facts: FactsFile): PageText[] {
  if (!facts.analyzesSite) return [];
  const pages = listReadablePages(facts).slice(0, MAX_PAGES);
  return pages.map(({ finalUrl, facts: page }, index) => ({
    number: index + 1,
    url: finalUrl,
    title: page.title,
    description: page.description.slice(0, 300),
    text: (
      page.excerpt ??
      page.headings
        .slice(0, MAX_HEADINGS)
        .map(({ text }) => text)
        .join('\n')
    ).slice(0, MAX_CHARACTERS / pages.length),
  }));
}

export function withoutCitations(text: string): string {
  return text.replace(CITATION, '');
}

const readNumbers = (citation: string): number[] =>
  [...citation.matchAll(/(\d+)(?:[-–](\d+))?/g)].flatMap(
    ([, from, to = from]) => {
      const length = Number(to) - Number(from) + 1;
      return length > 0 && length <= MAX_PAGES
        ? Array.from({ length }, (_, index) => Number(from) + index)
        : [Number(from), Number(to)];
    },
  );

/** Counts the paragraphs that cite none of the pages. */
export function countUncited(text: string, pages: readonly PageText[]): number {
  const cites = (paragraph: string) =>
    (paragraph.match(CITATION) ?? [])
      .flatMap(readNumbers)
      .some(number => pages[number - 1]);
  return text.split(/\n\s*\n/).filter(paragraph => !cites(paragraph)).length;
}

/** Quotes an answer, and links its citations. One of a page that the model didn't get is marked like an invented name. */
export function quoteAnswer(
  text: string,
  unverified: readonly string[],
  pages: readonly PageText[],
): string {
  if (pages.length === 0) return quoteModel(markUnverified(text, unverified));
  const marked = text.split(CITATION).map((part, index) =>
    index % 2 === 0
      ? markUnverified(part, unverified)
      : readNumbers(part)
          .map(number => `[${number}]${pages[number - 1] ? '' : ' [?]'}`)
          .join(' '),
  );
  // The model's "!" must not turn the link into an image.
  return quoteModel(marked.join('')).replace(
    /(\\?!)?\\\[(\d+)\]/g,
    (citation, mark: string | undefined, number: string) => {
      const page = pages[Number(number) - 1];
      return page
        ? `${mark ? '! ' : ''}\\[${link(number, page.url)}\\]`
        : citation;
    },
  );
}
