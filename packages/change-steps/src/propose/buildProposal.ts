import type { Proposal } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createHash } from 'node:crypto';
import type { Request } from '../files';
import type { Diff } from '../git/diffIndex';
import type { Previous } from '../previous';
import { ACTION_ID, ACTION_KIND } from '../pullRequest/ApprovedChange';
import type { Source } from '../source/source';

/** GitLab's limit, the lowest of the providers. */
const MAX_TITLE = 255;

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
  previous: Previous | undefined;
  source: Source;
  diff: Diff;
  checkResult: string;
}): Proposal {
  const { request, previous, source, diff, checkResult } = input;
  const { repository, baseBranch, baseCommit } = source;
  const patchSha256 = createHash('sha256').update(diff.patch).digest('hex');
  // The last proposal holds the edits of the rounds before it.
  const last = {
    ...previous?.proposal?.actions[0]?.parameters,
    ...previous?.changes?.edited?.[ACTION_ID],
  };
  // Otherwise the pull requests of a monorepo's components would look alike.
  const suffix =
    source.folder && ` (${request.target.entityRef.replace(/.*\//, '')})`;
  const texts = splitObjective(request.objective, suffix);
  const repeated =
    last.patchSha256 === patchSha256 ? ' This is the same diff as before.' : '';
  return {
    summary: `${diff.counts}. ${checkResult}${repeated}`,
    actions: [
      {
        id: ACTION_ID,
        kind: ACTION_KIND,
        title: 'Open a pull request',
        destructive: false,
        parameters: {
          title: String(last.title ?? texts.title),
          description: String(last.description ?? texts.description),
          repository,
          baseBranch,
          baseCommit,
          patchSha256,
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
