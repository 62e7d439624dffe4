import type { FactsFile } from '../model/facts';
import { listChangedText } from '../textChanges/describeTextChanges';
import { PassageIndex } from './PassageIndex';
import type { PageText } from './textBudget';

/** Opening marks, each with the marks that close them in some language. */
const MARKS = [
  ['“', '”"'],
  ['„', '“”"'],
  ['”', '”“'],
  ['«', '»'],
  ['»', '«»'],
  ['‹', '›'],
  ['›', '‹'],
  ['「', '」'],
  ['『', '』'],
  ['《', '》'],
  ['〝', '〞〟'],
  ['＂', '＂'],
  ['״', '״'],
];
const QUOTATION = [
  // A quotation can contain quoted words, so balanced marks come first.
  ...['“”', '„“', '„”', '«»', '「」'].map(([open, close]) => {
    const plain = `(?!\\[\\d)[^${open}${close}“”]`;
    return `${open}(?:${plain}|[${open}“](?:${plain}){1,100}[${close}”]){1,600}${close}`;
  }),
  '(?<!\\d)["“](?:(?!\\[\\d)[^"“”]|(?<=[ (])"[^"\\s][^"[]{0,100}"){1,600}(?<![ (])["”]',
  ...MARKS.map(([open, close]) => `${open}[^${close}]{1,600}[${close}]`),
  // After a digit, it stands for inches.
  '(?<!\\d)"[^"]{1,600}"',
  // Inside a word, these are apostrophes.
  "(?<![\\p{L}\\p{N}])['‘‚’](?:(?!\\[\\d).){1,600}?['’‘](?![\\p{L}\\p{N}])",
].join('|');
/** "[2]", "[1, 3]", "[1-3]", "[page 2]" or "【2】". */
const CITATION =
  '[[【［](?:pages? )?\\d{1,3}(?:(?:, ?|[-–])\\d{1,3})*[\\]】］]';
const REFERENCE = new RegExp(
  `(${CITATION}(?:,? ?${CITATION})*)|${QUOTATION}`,
  'giu',
);
const NEW_SENTENCE = /(?:[.!?]\s+|[。！？])[\p{L}\p{N}]/u;
const STRUCK = /~~[^]*?~~/g;
const MAX_CITED_PAGES = 20;

interface Span {
  start: number;
  end: number;
  text: string;
}

/** A part of an answer that becomes a link, or is followed by a note. */
export interface Annotation {
  start: number;
  end: number;
  url?: string;
  note?: string;
  isWarning?: boolean;
}

export interface Quotation {
  text: string;
  /** The first cited page that has it. Undefined if none does. */
  url?: string;
}

/** Looks up the quotations of one answer on the pages that it cites. It can't tell whether they support its claims. */
export class QuotationChecker {
  readonly quotations: Quotation[] = [];
  private readonly indexes = new Map<string, PassageIndex>();

  constructor(
    private readonly pages: readonly PageText[],
    private readonly changes?: FactsFile['textChanges'],
  ) {}

  /** Checks a paragraph or a table row. The annotations are in order, and don't overlap. */
  check(text: string): Annotation[] {
    if (this.pages.length === 0) return [];
    const citations: Span[] = [];
    const quotations: Span[] = [];
    for (const { 0: match, 1: citation, index: start = 0 } of text.matchAll(
      REFERENCE,
    ))
      (citation ? citations : quotations).push({
        start,
        end: start + match.length,
        text: match,
      });
    const cited = quotations.map(each => findCitation(text, each, citations));
    return citations
      .flatMap(citation =>
        this.checkCitation(
          citation,
          quotations.filter((_, index) => cited[index] === citation),
        ),
      )
      .sort((a, b) => a.start - b.start);
  }

  private checkCitation(citation: Span, quotations: Span[]): Annotation[] {
    if (quotations.length === 0) return [{ ...citation, note: 'not checked' }];
    const numbers = readPageNumbers(citation.text);
    const pages = numbers.flatMap(number => this.pages[number - 1] ?? []);
    const quoted = new Set<number>();
    const annotations = quotations.map((quotation): Annotation => {
      const text = quotation.text.slice(1, -1).trim();
      const { found, note } = this.find(text, pages);
      found.forEach(({ number }) => quoted.add(number));
      const url = found[0]?.page.finalUrl;
      this.quotations.push({ text, url });
      return { ...quotation, url, note, isWarning: !url };
    });
    const others = numbers.filter(number => !quoted.has(number));
    return quoted.size > 0 && others.length > 0
      ? [
          ...annotations,
          { ...citation, note: `no quotation from ${others.join(', ')}` },
        ]
      : annotations;
  }

  private find(
    passage: string,
    pages: readonly PageText[],
  ): { found: PageText[]; note?: string } {
    const versions: Array<{
      read: (page: PageText) => string[];
      note?: string;
    }> = [
      {
        read: ({ fullText, page: { facts } }) => [
          fullText.replace(STRUCK, ' '),
          facts.title,
          facts.description,
        ],
      },
      { read: ({ fullText }) => [fullText], note: 'includes struck-out text' },
      { read: ({ page }) => listChangedText(this.changes, page.url, 'added') },
      {
        read: ({ page }) => listChangedText(this.changes, page.url, 'removed'),
        note: 'earlier version',
      },
    ];
    for (const { read, note } of versions) {
      const found = pages.filter(page => this.isIn(read(page), passage));
      if (found.length > 0) return { found, note };
    }
    return { found: [], note: 'not found on the cited page' };
  }

  private isIn(sources: readonly string[], passage: string): boolean {
    return sources.some(source => {
      const index = this.indexes.get(source) ?? new PassageIndex(source);
      this.indexes.set(source, index);
      return index.has(passage);
    });
  }
}

/** The next citation in the quotation's sentence, or else the previous one. */
function findCitation(
  text: string,
  { start, end }: Span,
  citations: readonly Span[],
): Span | undefined {
  const next = citations.find(each => each.start >= end);
  // A sentence can end inside the quotation marks.
  if (
    next &&
    !NEW_SENTENCE.test(text.charAt(end - 2) + text.slice(end, next.start))
  )
    return next;
  const previous = citations.filter(each => each.end <= start).at(-1);
  return previous && !NEW_SENTENCE.test(text.slice(previous.end, start))
    ? previous
    : undefined;
}

function readPageNumbers(citation: string): number[] {
  const numbers = [...citation.matchAll(/(\d+)(?:[-–](\d+))?/g)].flatMap(
    ([, from, to = from]) => {
      const length = Number(to) - Number(from) + 1;
      return length > 0 && length <= MAX_CITED_PAGES
        ? Array.from({ length }, (_, index) => Number(from) + index)
        : [Number(from), Number(to)];
    },
  );
  return [...new Set(numbers)];
}
