import { z } from 'zod';
import { parseWebUrl } from '../parseWebUrl';

/** Result of reading a page. */
export const OUTCOMES = ['fetched', 'missing', 'failed', 'skipped'] as const;
export type Outcome = (typeof OUTCOMES)[number];

/** The list comes from the object store. It must never send the browser to file: or chrome: URLs. */
const webUrl = z
  .string()
  .max(4096)
  .refine(value => parseWebUrl(value), 'is no http(s) URL');

/** Much more than any crawl has. */
const MAX_PAGES = 5_000;

export const pageSchema = z.object({
  url: webUrl,
  /** The target URL whose links led to this page. */
  seed: webUrl,
  /** Number of links between the target URL and this page. */
  depth: z.number().int(),
  outcome: z.enum(OUTCOMES),
  /** Why the page was not fetched. */
  message: z.string().optional(),
  finalUrl: webUrl.optional(),
  status: z.number().int().optional(),
  contentType: z.string().optional(),
  bytes: z.number().int().optional(),
  sha256: z.string().optional(),
  /** The page was larger than the limit. Only its beginning is stored. */
  truncated: z.boolean().optional(),
  key: z.string().optional(),
  fetchedAt: z.string().optional(),
});
export type Page = z.infer<typeof pageSchema>;

/** Content of the scraper's `pages` artifact. */
export const pagesFileSchema = z.object({
  version: z.literal(1),
  targetUrls: z.array(webUrl).max(50),
  maxPages: z.number().int(),
  inputsDigest: z.string(),
  pagesTotal: z.number().int(),
  pagesFailed: z.number().int(),
  /** Known links that were not followed because of a limit. */
  notFollowed: z.number().int(),
  pages: z.array(pageSchema).max(MAX_PAGES),
});
export type PagesFile = z.infer<typeof pagesFileSchema>;

/** Skipped pages don't count: robots.txt forbids them, they have another content type, or they are on another site. */
export function countPages(pages: readonly Pick<Page, 'outcome'>[]): {
  pagesTotal: number;
  pagesFailed: number;
} {
  const asked = pages.filter(page => page.outcome !== 'skipped');
  return {
    pagesTotal: asked.length,
    pagesFailed: asked.filter(page => page.outcome !== 'fetched').length,
  };
}
