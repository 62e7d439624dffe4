import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const toWords = (text: string) =>
  `${text} `.toLowerCase().replace(/[-_.:\s]+/g, ' ');

/** An action's kind, unless its title starts with it. The next step acts on the kind, so a title must not hide it. */
export function getUnstatedKind({
  kind,
  title,
}: Pick<ProposedAction, 'kind' | 'title'>): string | undefined {
  return kind && !toWords(title).startsWith(toWords(kind)) ? kind : undefined;
}
