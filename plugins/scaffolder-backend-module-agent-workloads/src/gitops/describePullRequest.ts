import type { FolderChange } from './planPullRequest';
import type { GitProvider } from './resolveRepository';

/** GitHub refuses a description with more than 65,536 characters. */
const MAX_LENGTH = 60_000;

/** What a reviewer must know or do before merging, as Markdown. Empty if there is nothing. */
export function describePullRequest(
  { unneeded, overwritten }: FolderChange,
  {
    provider,
    folder,
    secrets,
    notes,
  }: {
    provider: GitProvider;
    folder: string;
    secrets: string;
    notes: readonly string[];
  },
): string {
  const where = folder ? ` in \`${folder}\`` : '';
  const sections = [
    ...notes,
    secrets &&
      `**Create these Secrets in the namespace, unless they exist:**\n\n${secrets}`,
    // GitLab's action can't write and delete in one merge request.
    provider === 'gitlab' &&
      unneeded.length > 0 &&
      `**These files${where} are no longer applied, so you can delete them:**\n\n${unneeded
        .map(path => `- \`${path}\``)
        .join('\n')}`,
    overwritten.length > 0 &&
      `**This overwrites other edits${where}:**\n\n${overwritten.join('\n')}`,
  ];
  return sections.filter(Boolean).join('\n\n').slice(0, MAX_LENGTH);
}
