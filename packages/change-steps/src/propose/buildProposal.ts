import type { Proposal } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createHash } from 'node:crypto';
import type { Request } from '../files';
import type { Diff } from '../git/diffIndex';
import { ACTION_ID, ACTION_KIND } from '../pullRequest/ApprovedChange';
import { toChecksum } from '../pullRequest/commit';
import { identifyChange } from '../pullRequest/identity';
import {
  describePlan,
  planChange,
  type ServerState,
  toAnnouncement,
} from '../pullRequest/planChange';
import { explainUnchanged } from '../pullRequest/unchanged';
import type { Reviews } from '../reviews';
import type { Source } from '../source/source';
import type { FlaggedPaths } from './describeFiles';

export const DIFF_FILE = 'change.diff';

export interface CheckReport {
  sentence: string;
  /** Unless it passed, such as "failed with exit code 1". */
  problem?: string;
  /** The evidence file with its output. */
  file?: string;
}

/** GitLab's limit, the lowest of the providers. */
const MAX_TITLE = 255;

/** A summary has at most 4,096 characters. */
const MAX_GAPS = 5;

/** The variables in which a command finds the approvers' comments. */
const READS_PROMPT = /\bPROMPT(_FILE)?\b/;

const SCHEMA = {
  type: 'object',
  required: ['title'],
  properties: {
    title: {
      type: 'string',
      title: 'Title',
      minLength: 1,
      maxLength: MAX_TITLE,
    },
    description: { type: 'string', title: 'Description', maxLength: 60_000 },
  },
};

export function buildProposal(input: {
  request: Request;
  reviews: Reviews;
  /** A sentence about the last approved diff, if there is one. */
  comparison: string | undefined;
  source: Source;
  diff: Diff;
  paths: FlaggedPaths;
  check: CheckReport;
  warnings: string[];
  /** Undefined in a pipeline without the step `inspect`. */
  server: ServerState | undefined;
  branchPrefix: string | undefined;
}): Proposal {
  const { request, reviews, source, diff, paths, check, server } = input;
  const { repository, baseBranch, baseCommit } = source;
  const patchSha256 = createHash('sha256').update(diff.patch).digest('hex');
  const identity = identifyChange(request, {
    ...input,
    baseBranch,
    patchSha256,
  });
  const plan =
    server && planChange({ ...identity, baseBranch, patchSha256 }, server);
  const last = reviews.edited[ACTION_ID] ?? {};
  // Otherwise the pull requests of a monorepo's components would look alike.
  const suffix =
    source.folder && ` (${request.target.entityRef.replace(/.*\//, '')})`;
  const texts = splitObjective(request.objective, suffix);
  const title = String(last.title ?? texts.title);
  const description = String(last.description ?? texts.description);
  const checksum = toChecksum(diff.tree, [baseCommit]);
  const unchanged =
    plan && explainUnchanged(plan, identity, { checksum, title, description });
  if (unchanged) return { summary: unchanged, actions: [] };
  const command = request.parameters.command?.trim();
  const ignoresFeedback = Boolean(command && !READS_PROMPT.test(command));
  const kept = Object.keys(texts).filter(
    name => name in last && last[name] !== texts[name],
  );
  const sentences = [
    `${diff.counts}.`,
    check.sentence,
    reviews.sentBack?.sha256 === patchSha256 &&
      'This is the same diff as before.',
    input.comparison,
    kept.length > 0 &&
      `It keeps the ${kept.join(' and ')} from an earlier review.`,
    ignoresFeedback &&
      reviews.comments.length > 0 &&
      "The command doesn't read the comments of earlier reviews.",
    ...reviews.gaps.slice(0, MAX_GAPS),
    reviews.gaps.length > MAX_GAPS && 'More reviews are incomplete.',
  ];
  return {
    summary: sentences.filter(Boolean).join(' '),
    actions: [
      {
        id: ACTION_ID,
        kind: ACTION_KIND,
        title: plan ? describePlan(plan, server) : 'Open a pull request',
        destructive: false,
        parameters: {
          title,
          description,
          repository,
          baseBranch,
          baseCommit,
          patchSha256,
          ...(plan && toAnnouncement(plan)),
          ...(check.problem && { check: check.problem }),
          // The branch may have changed since an attempt with the same diff, so the action never counts as done before.
          ...(request.attempt > 1 && { attempt: request.attempt }),
        },
        evidence: {
          file: DIFF_FILE,
          sha256: patchSha256,
          paths,
          ...(input.warnings.length > 0 && { warnings: input.warnings }),
          ...(command
            ? { command, ignoresFeedback }
            : { prompt: request.objective }),
          ...(check.problem && {
            failedCheck: {
              message: check.sentence,
              file: check.file,
            },
          }),
        },
        schema: SCHEMA,
      },
    ],
  };
}

function splitObjective(
  objective: string,
  suffix: string,
): Record<string, string> {
  const [first = '', ...rest] = objective.trim().split(/\r?\n/);
  const room = MAX_TITLE - suffix.length;
  if (first.length <= room) {
    return {
      title: first.trim() + suffix,
      description: rest.join('\n').trim(),
    };
  }
  const start = first.slice(0, room - 1).replace(/\p{Surrogate}$/u, '');
  return { title: `${start}…${suffix}`, description: objective.trim() };
}
