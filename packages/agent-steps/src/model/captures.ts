import { z } from 'zod';

/** The artifact of the step `dom` with the published screenshots of changed pages. */
export const EARLIER_SCREENSHOTS = 'earlier-screenshots';

export const SHOT_KINDS = ['viewport', 'fullPage'] as const;
export type ShotKind = (typeof SHOT_KINDS)[number];

/** Becomes a path and a link, so it must stay in the artifact's folder. */
export const screenshotFileSchema = z
  .string()
  .regex(/^[a-z0-9][-a-z0-9]{0,120}\.png$/);

const shot = z.object({
  file: screenshotFileSchema,
  bytes: z.number(),
  cut: z.boolean(),
});

export const captureSchema = z.object({
  url: z.string(),
  seed: z.string(),
  finalUrl: z.string().optional(),
  viewport: shot.optional(),
  fullPage: shot.optional(),
  /** Why screenshots are missing. */
  message: z.string().optional(),
});
export type Capture = z.infer<typeof captureSchema>;

/** `captures.json` of the screenshot step: the requested pages and their results. */
export const capturesFileSchema = z.object({
  version: z.literal(1),
  captures: z.array(captureSchema),
});
export type CapturesFile = z.infer<typeof capturesFileSchema>;

export function isCaptured({ viewport, fullPage }: Capture): boolean {
  return viewport !== undefined || fullPage !== undefined;
}

/** Why there are too few screenshots to continue; undefined if there are enough. */
export function shortfall(
  captures: readonly Capture[],
  minCaptures: number,
): string | undefined {
  const failed = captures.filter(capture => !isCaptured(capture));
  const captured = captures.length - failed.length;
  const required = Math.min(minCaptures, captures.length);
  const [first] = failed;
  if (captured >= required || !first) {
    return undefined;
  }
  const none =
    captures.length === 1
      ? 'The page could not'
      : `None of the ${captures.length} pages could`;
  const count =
    captured === 0
      ? `${none} be captured`
      : `Only ${captured} of ${captures.length} pages could be captured, and min_captures asks for ${required}`;
  return `${count}. ${first.url}: ${first.message}`;
}
