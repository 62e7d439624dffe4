import type { RetryPreview } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { groupBy, isInExitHandler, type NodeReset, type Run } from '../../core';

export type RetriedSteps = Pick<
  RetryPreview,
  'failedSteps' | 'laterSteps' | 'exitHandlers'
>;

const MAX_NAMES = 100;

/** Names what a retry runs. The names have no loop items, so that whoever may read the workload may see them. */
export function listRetriedSteps(
  { graph }: Run,
  { removed }: NodeReset,
): RetriedSteps {
  const steps = graph.filter(
    ({ id, phase }) => removed.has(id) || phase === 'NotStarted',
  );
  const byKind = groupBy(steps, (step): keyof RetriedSteps => {
    if (['NotStarted', 'Omitted', 'Skipped'].includes(step.phase))
      return 'laterSteps';
    return isInExitHandler(step) ? 'exitHandlers' : 'failedSteps';
  });
  const list = (kind: keyof RetriedSteps) =>
    limitNames(
      [
        ...groupBy(
          byKind.get(kind) ?? [],
          ({ name, displayName, templateName }) =>
            // Argo names an entrypoint or a handler that is a single step after the Workflow.
            (name === displayName && templateName
              ? templateName
              : displayName
            ).replace(/\(.*/s, ''),
        ),
      ].map(([name, { length }]) =>
        length > 1 && kind === 'failedSteps'
          ? `${name} (${length} items)`
          : name,
      ),
    );
  return {
    failedSteps: list('failedSteps'),
    laterSteps: list('laterSteps'),
    exitHandlers: list('exitHandlers'),
  };
}

function limitNames(names: string[]): string[] {
  return names.length > MAX_NAMES
    ? [...names.slice(0, MAX_NAMES), `and ${names.length - MAX_NAMES} more`]
    : names;
}
