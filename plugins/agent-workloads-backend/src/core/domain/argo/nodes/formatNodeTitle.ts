import { truncate } from '../../text';

const MAX_PARTS = 6;
const MAX_ITEM_LENGTH = 40;

/**
 * A step's name with the groups around it, such as `region(0:eu) / approve`. It comes from the name of the node, so it
 * needs no other node. Undefined for the entrypoint.
 */
export function formatNodeTitle(
  workflowName: string,
  nodeName: string,
  maxItemLength = MAX_ITEM_LENGTH,
): string | undefined {
  if (!nodeName.startsWith(workflowName)) return undefined;
  // Argo removes parentheses from the items of a loop, but not dots or brackets.
  const tokens = nodeName
    .slice(workflowName.length)
    .match(/\([^()]*\)|\.[^.([]+/g);
  const parts: string[] = [];
  for (const token of tokens ?? []) {
    if (token.startsWith('.')) parts.push(token.slice(1));
    else if (token !== '(0)')
      parts.push(
        `${parts.pop() ?? ''}${formatSuffix(
          token.slice(1, -1),
          maxItemLength,
        )}`.trim(),
      );
  }
  const runs: Array<{ part: string; count: number }> = [];
  for (const part of parts) {
    const last = runs.at(-1);
    if (last?.part === part) last.count += 1;
    else runs.push({ part, count: 1 });
  }
  const names = runs.map(({ part, count }) =>
    count > 1 ? `${part} ×${count}` : part,
  );
  const hidden = names.length - MAX_PARTS + 1;
  if (hidden > 1) names.splice(2, hidden, `${hidden} more`);
  return names.join(' / ') || undefined;
}

function formatSuffix(text: string, maxItemLength: number): string {
  return /^\d+$/.test(text)
    ? ` (try ${Number(text) + 1})`
    : `(${truncate(text, maxItemLength)})`;
}
