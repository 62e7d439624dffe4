import { z } from 'zod';
import type { Observation } from './tracking';

/** A path below the repository's URL in the API, and how to read its response. */
export interface Endpoint<T> {
  path: string;
  schema: z.ZodType<T>;
}

export interface Provider {
  pullRequest(number: number): Endpoint<Observation>;
  /** Each is true if a check has failed. */
  checks(head: string): Endpoint<boolean>[];
}

const time = z.iso
  .datetime({ offset: true })
  .nullish()
  .transform(text => (text ? new Date(text).toISOString() : undefined));

const pullSchema = z.object({
  state: z.enum(['open', 'closed']),
  merged: z.boolean(),
  merged_at: time,
  closed_at: time,
  draft: z.boolean().nullish(),
  mergeable: z.boolean().nullish(),
  mergeable_state: z.string().nullish(),
  base: z
    .object({ repo: z.object({ archived: z.boolean().optional() }).nullish() })
    .optional(),
  // It becomes part of a path. Gitea leaves it empty if the branch is gone.
  head: z.object({ sha: z.string().regex(/^[0-9a-f]{0,64}$/) }),
});

const readPull = (pull: z.infer<typeof pullSchema>): Observation => ({
  state: pull.merged ? 'merged' : pull.state,
  endedAt: pull.merged_at ?? pull.closed_at,
  head: pull.head.sha,
  isArchived: pull.base?.repo?.archived,
});

const commitStatus = (head: string): Endpoint<boolean> => ({
  path: `/commits/${head}/status`,
  schema: z
    .object({ state: z.string() })
    .transform(({ state }) => state === 'failure' || state === 'error'),
});

const FAILED_CONCLUSIONS = ['failure', 'timed_out', 'startup_failure'];

const checkRunsSchema = z
  .object({
    total_count: z.number(),
    check_runs: z.array(z.object({ conclusion: z.string().nullable() })),
  })
  .transform(({ total_count: total, check_runs: runs }, context) => {
    const hasFailed = runs.some(({ conclusion }) =>
      FAILED_CONCLUSIONS.includes(conclusion ?? ''),
    );
    if (!hasFailed && total > runs.length)
      context.addIssue(`Only ${runs.length} of ${total} checks were read`);
    return hasFailed;
  });

export const github: Provider = {
  pullRequest: number => ({
    path: `/pulls/${number}`,
    schema: pullSchema.transform(pull => ({
      ...readPull(pull),
      ...(typeof pull.mergeable === 'boolean' && {
        hasConflicts: !pull.mergeable,
      }),
      // `unstable` and `blocked` can also mean that a check or a review is pending.
      ...(pull.mergeable_state === 'clean' && { hasFailedChecks: false }),
    })),
  }),
  checks: head => [
    {
      path: `/commits/${head}/check-runs?per_page=100`,
      schema: checkRunsSchema,
    },
    commitStatus(head),
  ],
};

export const gitea: Provider = {
  pullRequest: number => ({
    path: `/pulls/${number}`,
    schema: pullSchema.transform(
      (pull): Observation => ({
        ...readPull(pull),
        // For Gitea, neither a draft is mergeable, nor one that it is still testing for conflicts.
        ...(!pull.draft && { hasConflicts: pull.mergeable ? false : 'maybe' }),
      }),
    ),
  }),
  checks: head => [commitStatus(head)],
};

const mergeRequestSchema = z.object({
  state: z.enum(['opened', 'locked', 'closed', 'merged']),
  merged_at: time,
  closed_at: time,
  sha: z.string().max(64).nullish(),
  has_conflicts: z.boolean().optional(),
  detailed_merge_status: z.string().optional(),
  head_pipeline: z.object({ status: z.string() }).nullish(),
});

export const gitlab: Provider = {
  pullRequest: number => ({
    path: `/merge_requests/${number}`,
    schema: mergeRequestSchema.transform(
      ({ state, ...request }): Observation => ({
        state: state === 'merged' || state === 'closed' ? state : 'open',
        endedAt: request.merged_at ?? request.closed_at,
        head: request.sha ?? '',
        hasConflicts: /^(checking|unchecked)$/.test(
          request.detailed_merge_status ?? '',
        )
          ? undefined
          : request.has_conflicts,
        hasFailedChecks: request.head_pipeline?.status === 'failed',
      }),
    ),
  }),
  checks: () => [],
};
