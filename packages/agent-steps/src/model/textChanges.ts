import { z } from 'zod';
import { screenshotFileSchema } from './captures';

/** One edit, with the unchanged words around it. */
const passageSchema = z.object({
  prefix: z.string(),
  removed: z.string(),
  added: z.string(),
  suffix: z.string(),
});
export type Passage = z.infer<typeof passageSchema>;

const sectionChangeSchema = z.object({
  kind: z.enum(['added', 'removed', 'changed', 'moved']),
  /** Empty for the text above the first heading. */
  heading: z.string(),
  passages: z.array(passageSchema),
});
export type SectionChange = z.infer<typeof sectionChangeSchema>;

const screenshotFilesSchema = z.object({
  viewport: screenshotFileSchema.optional(),
  fullPage: screenshotFileSchema.optional(),
});
export type ScreenshotFiles = z.infer<typeof screenshotFilesSchema>;

const pageChangeSchema = z.object({
  kind: z.enum(['added', 'removed', 'changed']),
  url: z.string(),
  /** When the earlier text was read. */
  since: z.string().optional(),
  hasPrices: z.boolean(),
  sections: z.array(sectionChangeSchema),
  screenshots: z
    .object({ before: screenshotFilesSchema, after: screenshotFilesSchema })
    .optional(),
});
export type PageChange = z.infer<typeof pageChangeSchema>;

/** How the text of a run differs from the baseline. Headings and passages are untrusted. */
export const textChangesSchema = z.object({
  /** When the baseline was read. Missing if it has no text. */
  since: z.string().optional(),
  /** The last published text can't be parsed, so this comparison is with an older one, or with none. */
  isBaselineUnreadable: z.boolean().optional(),
  unchanged: z.number(),
  pages: z.array(pageChangeSchema),
  notCompared: z.array(z.object({ url: z.string(), reason: z.string() })),
});
export type TextChanges = z.infer<typeof textChangesSchema>;
