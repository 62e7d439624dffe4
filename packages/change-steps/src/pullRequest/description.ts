import type { ApprovedChange } from './ApprovedChange';
import { formatKeys, hash, mergeKeys } from './identity';
import type { PullRequest } from './providers';

const APPROVAL = /^Approved in Backstage by .*/m;
const MARKER = /<!-- Agent-Workloads-Keys:[^>]*-->/g;

export interface PullRequestText {
  title: string;
  description: string;
  /** True if a person has edited the pull request, so that their text stays. */
  isKept: boolean;
}

/** Ignores what providers change when they store a text: whitespace, and the escapes for GitLab's quick actions. */
const formatChecksum = (title: string, description: string): string =>
  `text:${hash(
    `${title}${description}`.replace(MARKER, '').replace(/[\s\\]/g, ''),
  )}`;

/** The approval comes first, where an unclosed comment or code block in the description can't hide it. */
export function buildText(
  change: ApprovedChange,
  earlier?: PullRequest,
): PullRequestText {
  const all = mergeKeys(change, earlier?.keys);
  const keys = formatKeys(all, all.length);
  const { title } = change;
  const approval = `${change.approval} ${change.context}`.trim();
  if (
    earlier &&
    !earlier.description.includes(
      formatChecksum(earlier.title, earlier.description),
    )
  ) {
    const text = earlier.description.replace(MARKER, '').trim();
    const updated = APPROVAL.test(text)
      ? text.replace(APPROVAL, () => approval)
      : `${approval}\n\n${text}`;
    const description = `${updated}\n\n<!-- ${keys} -->`;
    return { title: earlier.title, description, isKept: true };
  }
  const text = `${approval}\n\n${change.description}`;
  const marker = `<!-- ${keys} ${formatChecksum(title, text)} -->`;
  return { title, description: `${text}\n\n${marker}`, isKept: false };
}
