import { z } from 'zod';
import type { Observation } from './tracking';

/** A path below the repository's URL in the API, and how to read its response. */
export interface Endpoint<T> {
  path: string;
  schema: z.ZodType<T>;
  /** What the credentials need, for the message after a 403. */
  permission?: string;
}

export interface Provider {
  /** True if a 304 doesn't count against the rate limit. */
  isUnchangedFree?: boolean;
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

const FAILED_CONCLUSIONS = [
  'failure',
  'timed_out',
  'startup_failure',
  'cancelled',
  'action_required',
  'stale',
];

const checkRunSchema = z.object({
  id: z.number().default(0),
  name: z.string().optional(),
  app: z.object({ id: z.number() }).nullish(),
  check_suite: z.object({ id: z.number() }).nullish(),
  conclusion: z.string().nullable(),
});

const checkRunsSchema = z
  .object({
    total_count: z.number(),
    check_runs: z.array(checkRunSchema).max(100),
  })
  .transform(({ total_count: total, check_runs: runs }, context) => {
    // Each run of a workflow is a suite, and nothing here says whether two suites are the same workflow. So only a
    // repeat within a suite replaces a result. A skipped run has tested nothing.
    const isSuperseded = (run: z.infer<typeof checkRunSchema>) =>
      runs.some(
        ({ id, name, app, check_suite: suite, conclusion }) =>
          id > run.id &&
          name === run.name &&
          app?.id === run.app?.id &&
          suite?.id === run.check_suite?.id &&
          conclusion !== 'skipped',
      );
    const hasFailed = runs.some(
      run =>
        FAILED_CONCLUSIONS.includes(run.conclusion ?? '') && !isSuperseded(run),
    );
    if (!hasFailed && total > runs.length)
      context.addIssue(`Only ${runs.length} of ${total} checks were read`);
    return hasFailed;
  });

export const github: Provider = {
  isUnchangedFree: true,
  pullRequest: number => ({
    path: `/pulls/${number}`,
    permission: 'read access to Pull requests',
    schema: pullSchema.transform(pull => ({
      ...readPull(pull),
      ...(typeof pull.mergeable === 'boolean' && {
        hasConflicts: !pull.mergeable,
        isBehind: pull.mergeable_state === 'behind',
      }),
      // `unstable` and `blocked` can also mean that a check or a review is pending.
      ...(pull.mergeable_state === 'clean' && { hasFailedChecks: false }),
    })),
  }),
  checks: head => [
    {
      path: `/commits/${head}/check-runs?per_page=100`,
      permission:
        'read access to Checks. That may take a GitHub App or a classic token',
      schema: checkRunsSchema,
    },
    { ...commitStatus(head), permission: 'read access to Commit statuses' },
  ],
};

export const gitea: Provider = {
  pullRequest: number => ({
    path: `/pulls/${number}`,
    schema: pullSchema.transform((pull): Observation => ({
      ...readPull(pull),
      // For Gitea, neither a draft is mergeable, nor one that it is still testing for conflicts.
      ...(pull.draft
        ? { conflictsSkipped: 'draft' }
        : { hasConflicts: pull.mergeable ? false : 'maybe' }),
    })),
  }),
  checks: head => [commitStatus(head)],
};

const mergeRequestSchema = z.object({
  state: z.enum(['opened', 'locked', 'closed', 'merged']),
  merged_at: time,
  closed_at: time,
  sha: z.string().max(64).nullish(),
  has_conflicts: z.boolean().optional(),
  merge_status: z.string().optional(),
  detailed_merge_status: z.string().optional(),
  head_pipeline: z.object({ status: z.string() }).nullish(),
});

function readMergeRequest({
  state,
  head_pipeline: pipeline,
  ...request
}: z.infer<typeof mergeRequestSchema>): Observation {
  // The detailed status names only one obstacle, which can hide that conflicts weren't checked.
  const status = request.merge_status ?? request.detailed_merge_status ?? '';
  const isUnchecked = ['unchecked', 'cannot_be_merged_recheck'].includes(
    status,
  );
  const isKnown = !isUnchecked && !['checking', 'preparing'].includes(status);
  const isBehind = request.detailed_merge_status === 'need_rebase';
  return {
    state: state === 'merged' || state === 'closed' ? state : 'open',
    endedAt: request.merged_at ?? request.closed_at,
    head: request.sha ?? '',
    hasConflicts: isKnown ? request.has_conflicts : undefined,
    conflictsSkipped: isUnchecked ? 'unchecked' : undefined,
    isBehind: isKnown || isBehind ? isBehind : undefined,
    // It is null without a pipeline, and missing if the token may not read it.
    hasFailedChecks:
      pipeline === undefined
        ? undefined
        : ['failed', 'canceled'].includes(pipeline?.status ?? ''),
  };
}

export const gitlab: Provider = {
  pullRequest: number => ({
    path: `/merge_requests/${number}`,
    permission: 'the scope read_api',
    schema: mergeRequestSchema.transform(readMergeRequest),
  }),
  checks: () => [],
};
