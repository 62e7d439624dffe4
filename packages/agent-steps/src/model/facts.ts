import { z } from 'zod';
import { offerSchema, pageFactsSchema } from './pageFacts';
import { textChangesSchema } from './textChanges';

/** What a visitor sees on a page. It is untrusted. */
export const pageContentSchema = z.object({
  /** For the model. Its tables and order may be guessed from the layout. */
  markdown: z.string(),
  /** For comparisons: Markdown in document order, without such guesses. Default: `markdown`. */
  text: z.string().optional(),
  /** The title and address of each frame. Their content is not read. */
  frames: z.array(z.string()).optional(),
  /** Without a browser, text that a stylesheet hides is included, and text that a script adds is missing. */
  source: z.enum(['browser', 'html']),
  /** The page has more text than was kept. */
  isCut: z.boolean().optional(),
});
export type PageContent = z.infer<typeof pageContentSchema>;

export const factsPageSchema = z.object({
  url: z.string(),
  finalUrl: z.string(),
  site: z.string(),
  sha256: z.string(),
  fetchedAt: z.string(),
  truncated: z.boolean(),
  facts: pageFactsSchema.optional(),
  /** Only in a site analysis. Missing if the page couldn't be read. */
  content: pageContentSchema.optional(),
  /** The pages of its site that it links to. Only with `analyze_site`, and missing if they aren't all known. */
  links: z.array(z.string()).optional(),
  /** Why a site analysis got no content from a page that has facts. */
  unreadReason: z.string().optional(),
  /** The facts come from the page as the browser rendered it. */
  rendered: z.boolean().optional(),
  /** Why the page has no facts, or why it was not rendered. */
  message: z.string().optional(),
});
export type FactsPage = z.infer<typeof factsPageSchema>;

/** One shop's offer for one product. */
export const listingSchema = offerSchema.omit({ link: true }).extend({
  /** The target URL whose crawl found it. */
  site: z.string(),
  /** The URL that stands for its shop, if that is not `site`. */
  shop: z.string().optional(),
  /** The product's own page if it is known, otherwise the page that lists it. */
  url: z.string(),
  /** The requested URL that showed the price, if that is not `url`. */
  foundOn: z.string().optional(),
  seenAt: z.string().optional(),
  /** In a baseline: the price before a series of changes that all stayed below the threshold. */
  referencePrice: z.number().optional(),
  /** The doubt with which a person has approved the listing, without its amounts. */
  settledDoubt: z.string().optional(),
  /** The model considers listings with the same number to be the same product. */
  modelMatch: z.number().optional(),
  /** Only in baselines of earlier versions: the price in the text, if it differed from `price`. */
  textPrice: z.number().optional(),
});
export type Listing = z.infer<typeof listingSchema>;

export const pageWithoutRowSchema = z.object({
  url: z.string(),
  site: z.string(),
  reason: z.string(),
  /** The page has, or may have, a price that the table lacks. */
  isMiss: z.boolean().optional(),
});
export type PageWithoutRow = z.infer<typeof pageWithoutRowSchema>;

/** Why there is nothing to propose. */
export const nothingFoundSchema = z.object({
  pages: z.array(pageWithoutRowSchema),
  /** Parameters that kept the agent from seeing more. */
  limits: z.array(z.string()),
});
export type NothingFound = z.infer<typeof nothingFoundSchema>;

export const changeSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('new'), after: listingSchema }),
  z.object({ kind: z.literal('gone'), before: listingSchema }),
  z.object({
    kind: z.enum([
      'cheaper',
      'dearer',
      'other-currency',
      'other-terms',
      'back',
    ]),
    before: listingSchema,
    after: listingSchema,
  }),
]);
export type Change = z.infer<typeof changeSchema>;

/** How a run differs from the baseline. */
export const changesSchema = z.object({
  /** When the baseline's prices were read. */
  since: z.string(),
  entries: z.array(changeSchema),
  /** Published listings whose pages this run could not read. */
  unchecked: z.array(listingSchema),
});
export type Changes = z.infer<typeof changesSchema>;

export const modelUsageSchema = z.object({
  model: z.string().optional(),
  inputTokens: z.number().optional(),
  outputTokens: z.number().optional(),
});

/** What the model did before the gate. */
export const modelReadingSchema = z.object({
  pagesRead: z.number(),
  /** Offers and matches that failed the check against the pages. */
  discarded: z.number(),
  problems: z.array(z.string()),
  usage: modelUsageSchema,
});
export type ModelReading = z.infer<typeof modelReadingSchema>;

/** The `facts` artifact. */
export const factsFileSchema = z.object({
  version: z.literal(1),
  pagesTotal: z.number(),
  pagesFailed: z.number(),
  /** How complete the data is. */
  confidence: z.object({
    value: z.string(),
    terms: z.array(
      z.object({ name: z.string(), value: z.number(), weight: z.number() }),
    ),
    penalties: z.array(z.object({ name: z.string(), factor: z.number() })),
  }),
  /** When the last page was fetched. Missing if none was. */
  observedAt: z.iso.datetime().optional(),
  /** The columns of the table, including shops that gave no listing. */
  shops: z.array(z.object({ url: z.string(), isComplete: z.boolean() })),
  listings: z.array(listingSchema),
  pagesWithoutRow: z.array(pageWithoutRowSchema),
  /** What else is missing from the data, as sentences. */
  warnings: z.array(z.string()),
  /** Missing in the first run of a series. */
  changes: changesSchema.optional(),
  textChanges: textChangesSchema.optional(),
  /** Publishing this run makes its text the baseline. */
  keepsText: z.boolean().optional(),
  modelReading: modelReadingSchema.optional(),
  pages: z.array(factsPageSchema),
  nothingFound: nothingFoundSchema.optional(),
  /** The model answers the objective from the pages' text too. */
  analyzesSite: z.boolean().optional(),
  /** How much of that text the model may get. It is kept here, so that the gate and the report agree. */
  maxTextCharacters: z.number().optional(),
});
export type FactsFile = z.infer<typeof factsFileSchema>;
export type Shop = FactsFile['shops'][number];
