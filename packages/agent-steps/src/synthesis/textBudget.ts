import {
  listReadablePages,
  type ReadablePage,
} from '../analysis/readablePages';
import type { FactsFile } from '../model/facts';
import { formatChangesForModel } from '../textChanges/describeTextChanges';

/** For pipelines without `max_text_characters`. It fits the context of a small model. */
const DEFAULT_BUDGET = 24_000;
const MIN_BUDGET = 1000;
const MAX_BUDGET = 2_000_000;
/** A shorter start of a page answers little, so later pages are left out instead. */
const MIN_SHARE = 2000;
/** However small the budget is, this many pages share it. */
const MIN_PAGES = 12;
const MAX_SHARE_OF_CHANGES = 0.25;

export interface PageText {
  /** What an answer cites. */
  number: number;
  page: ReadablePage;
  /** All that the run kept of the page. */
  fullText: string;
  /** What the model gets. Undefined if the page is left out. */
  text?: string;
}

export interface TextSelection {
  pages: PageText[];
  changes?: string;
  /** The length of all text that the model gets. */
  characters: number;
}

/** Fits the pages and their changes into a budget of characters. Empty unless the run analyzes the site. */
export function selectText(
  facts: FactsFile,
  budget: number = getBudget(facts),
): TextSelection {
  if (!facts.analyzesSite) return { pages: [], characters: 0 };
  const changes = formatChangesForModel(
    facts.textChanges,
    Math.floor(budget * MAX_SHARE_OF_CHANGES),
  );
  const reserved = changes?.length ?? 0;
  const readable = listReadablePages(facts);
  const pages = readable.map((page, index): PageText => ({
    number: index + 1,
    page,
    fullText: page.content?.markdown ?? '',
  }));
  const minShare = Math.min(
    MIN_SHARE,
    Math.floor((budget - reserved) / MIN_PAGES),
  );
  const isTarget = ({ page }: PageText) => page.url === page.site;
  let characters = reserved;
  // The objective is about the target URLs, so linked pages get only what those leave.
  for (const group of [
    pages.filter(isTarget),
    pages.filter(each => !isTarget(each)),
  ]) {
    const room = budget - characters;
    const lengths = takeFitting(
      group.map(({ fullText }) => fullText.length),
      room,
      minShare,
    );
    const limit = findPageLimit(lengths, room);
    for (const each of group.slice(0, lengths.length)) {
      each.text = truncate(each.fullText, limit);
      characters += each.text.length;
    }
  }
  return { pages, changes, characters };
}

/** A pipeline can't declare bounds, so a launch accepts any number. */
function getBudget({ maxTextCharacters = DEFAULT_BUDGET }: FactsFile): number {
  return Math.min(Math.max(maxTextCharacters, MIN_BUDGET), MAX_BUDGET);
}

export function describeAdjustedBudget(facts: FactsFile): string[] {
  const budget = getBudget(facts);
  if (!facts.analyzesSite || budget === (facts.maxTextCharacters ?? budget))
    return [];
  return [
    `Max text characters is out of range, so the run uses the nearest allowed value, ${budget.toLocaleString(
      'en-US',
    )}.`,
  ];
}

/** The last pages of the crawl are the first to be left out. */
function takeFitting(
  lengths: readonly number[],
  budget: number,
  minShare: number,
): number[] {
  let needed = 0;
  return lengths.filter(length => {
    needed += Math.min(length, minShare);
    return needed <= budget;
  });
}

/** Short pages are sent in full, and the long ones share the rest equally. */
function findPageLimit(lengths: readonly number[], budget: number): number {
  let left = budget;
  for (const [index, length] of [...lengths].sort((a, b) => a - b).entries()) {
    const share = Math.floor(left / (lengths.length - index));
    if (length > share) return share;
    left -= length;
  }
  return Infinity;
}

/** Prefers the end of a line, and then of a word, because half a row or half a price misleads. */
function truncate(text: string, limit: number): string {
  if (text.length <= limit) return text;
  const end = ['\n', ' ']
    .map(separator => text.lastIndexOf(separator, limit))
    .find(index => index > limit * 0.8);
  return text.slice(0, end ?? limit).replace(/[\ud800-\udbff]$/, '');
}
