import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { gunzipSync } from 'node:zlib';
import { z } from 'zod';
import { agentPath, type Environment } from './environment';
import { readOptionalJson } from './files';
import { ACTION_ID } from './pullRequest/ApprovedChange';

const parameters = z.record(z.string(), z.unknown());
const edits = z.record(z.string(), parameters);

const diffSchema = z
  .object({
    sha256: z.string().optional(),
    gzip: z.string().optional(),
    isSameRequest: z.boolean(),
  })
  .transform(({ gzip, ...diff }) => ({
    ...diff,
    patch: gzip
      ? gunzipSync(Buffer.from(gzip, 'base64'), { maxOutputLength: 2 ** 23 })
      : undefined,
  }));

const reviewsSchema = z.object({
  comments: z.array(z.string()),
  edited: edits,
  gaps: z.array(z.string()),
  approved: diffSchema.optional(),
  sentBack: diffSchema.optional(),
});

const previousSchema = z.object({
  comment: z.string().optional(),
  comments: z.array(z.object({ text: z.string() })).optional(),
  proposal: z
    .object({ actions: z.array(z.object({ parameters }).partial()) })
    .optional(),
  changes: z.object({ edited: edits.optional() }).optional(),
});

export type Reviews = z.infer<typeof reviewsSchema>;
export type ReviewedDiff = z.infer<typeof diffSchema>;

/** What approvers said about the earlier attempts of this change. */
export async function readReviews(environment: Environment): Promise<Reviews> {
  const file = agentPath(environment, 'in/reviews.json');
  const all = await readOptionalJson(file, reviewsSchema);
  const last = await readLastRound(environment);
  if (all && last) {
    // The cluster keeps the last round, even if the archive or the bucket has lost it.
    const missing = last.comments.filter(text => !all.comments.includes(text));
    return {
      ...all,
      comments: [...all.comments, ...missing],
      edited: {
        [ACTION_ID]: { ...last.edited[ACTION_ID], ...all.edited[ACTION_ID] },
      },
      sentBack: last.sentBack && {
        ...last.sentBack,
        isSameRequest: all.sentBack?.isSameRequest ?? true,
      },
    };
  }
  return all ?? last ?? { comments: [], edited: {}, gaps: [] };
}

/** Undefined unless the last attempt was sent back. */
async function readLastRound(
  environment: Environment,
): Promise<Reviews | undefined> {
  const file = agentPath(environment, 'in/previous.json');
  const previous = await readOptionalJson(file, previousSchema);
  if (!previous) return undefined;
  const comments = previous.comments?.map(({ text }) => text) ?? [];
  // The last proposal holds the edits of the rounds before it.
  const proposed = previous.proposal?.actions[0]?.parameters;
  const diff = agentPath(environment, 'in/previous.diff');
  return {
    comments: [...new Set([...comments, previous.comment ?? ''])].filter(
      Boolean,
    ),
    edited: {
      [ACTION_ID]: { ...proposed, ...previous.changes?.edited?.[ACTION_ID] },
    },
    gaps: [],
    sentBack: {
      sha256: z.string().safeParse(proposed?.patchSha256).data,
      patch: existsSync(diff) ? await readFile(diff) : undefined,
      isSameRequest: true,
    },
  };
}
