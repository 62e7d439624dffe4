import { useAttempt } from '../shared/hooks/useWorkload';
import type { AttemptProps } from './AttemptProps';

/** The titles of an attempt's steps, by the node IDs of the steps and their tries. */
export function useStepTitles({
  workload,
  attempt,
}: AttemptProps): ReadonlyMap<string, string> {
  const nodes = useAttempt(workload, attempt).data?.nodes ?? [];
  const titles = new Map<string, string>();
  for (const { id, title, tries = [] } of nodes) {
    if (!title) continue;
    titles.set(id, title);
    tries.forEach(each => titles.set(each.id, title));
  }
  return titles;
}
