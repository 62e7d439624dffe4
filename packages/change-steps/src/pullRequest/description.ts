import { APPROVED_BY, type ApprovedChange } from './ApprovedChange';
import { formatKeys, hash, mergeKeys } from './identity';
import type { PullRequest } from './providers';

const APPROVAL = new RegExp(`^${APPROVED_BY}.*`, 'm');
const MARKER = /<!-- Agent-Workloads-Keys:[^>]*-->/g;

export interface PullRequestText {
  title: string;
  description: string;
  /** True if a person has edited the pull request, so that their text stays. */
  isKept: boolean;
}

/** Ignores what providers change when they store a text: whitespace, and the escapes for GitLab's quick actions. */
export const formatChecksum = (title: string, description: string): string =>
  `text:${hash(
    `${title}${description}`.replace(MARKER, '').replace(/[\s\\]/g, ''),
  )}`;

const isEdited = ({ title, description }: PullRequest): boolean =>
  !description.includes(formatChecksum(title, description));

/** The checksum of the text without its approval, unless a person has edited it. */
export const hashApprovedText = (pull: PullRequest): string | undefined =>
  isEdited(pull)
    ? undefined
    : formatChecksum(pull.title, pull.description.replace(APPROVAL, ''));

/** The approval comes first, where an unclosed comment or code block in the description can't hide it. */
export function buildText(
  change: ApprovedChange,
  earlier?: PullRequest,
  isShared = false,
): PullRequestText {
  const all = mergeKeys(change, earlier?.keys, isShared);
  const keys = formatKeys(all, all.length);
  const { title } = change;
  const approval = `${change.approval} ${change.context}`.trim();
  if (earlier && (isShared || isEdited(earlier))) {
    const text = earlier.description.replace(MARKER, '').trim();
    const addApproval = (others: string) =>
      others.includes(change.approval) ? others : `${others} ${approval}`;
    const updated = APPROVAL.test(text)
      ? text.replace(APPROVAL, isShared ? addApproval : () => approval)
      : `${approval}\n\n${text}`;
    const isKept = isEdited(earlier);
    const checksum = isKept ? '' : ` ${formatChecksum(earlier.title, updated)}`;
    const description = `${updated}\n\n<!-- ${keys}${checksum} -->`;
    return { title: earlier.title, description, isKept };
  }
  const text = `${approval}\n\n${change.description}`;
  const marker = `<!-- ${keys} ${formatChecksum(title, text)} -->`;
  return { title, description: `${text}\n\n${marker}`, isKept: false };
}
