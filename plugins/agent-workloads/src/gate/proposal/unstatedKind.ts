import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';

const toWords = (text: string) => text.toLowerCase().split(/[-_.:\s]+/);

/**
 * An action's kind, unless its title starts with the same word and has the others too. The next step acts on the kind,
 * so a title must not hide it.
 */
export function getUnstatedKind({
  kind,
  title,
}: Pick<ProposedAction, 'kind' | 'title'>): string | undefined {
  if (!kind) return undefined;
  const [verb, ...others] = toWords(kind);
  const words = toWords(title);
  const isStated =
    words[0] === verb && others.every(word => words.includes(word));
  return isStated ? undefined : kind;
}
