import type { RetryPreview } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isInExitHandler } from '../../core/domain/argo/nodes/locateNode';
import type { NodeReset } from '../../core/domain/argo/nodes/resetNodes';
import { isGroupTemplate } from '../../core/domain/argo/templates/calls';
import type { Run } from '../../core/domain/run/Run';
import type { ReleasedSteps } from '../../core/domain/run/suspend/listReleasedSteps';

export type RetriedSteps = Pick<RetryPreview, Kind | 'isIncomplete'>;

type Kind = 'failedSteps' | 'laterSteps' | 'exitHandlers';

const MAX_NAMES = 100;

/** Names what a retry runs. The names have no loop items, so that whoever may read the workload may see them. */
export function listRetriedSteps(
  { graph }: Run,
  { removed }: NodeReset,
  remaining: ReleasedSteps,
): RetriedSteps {
  const steps = graph.filter(
    ({ id, phase }) => removed.has(id) || phase === 'NotStarted',
  );
  const byKind = Map.groupBy(steps, (step): Kind => {
    if (['NotStarted', 'Omitted', 'Skipped'].includes(step.phase))
      return 'laterSteps';
    return isInExitHandler(step) ? 'exitHandlers' : 'failedSteps';
  });
  const byName = (kind: Kind) =>
    Map.groupBy(byKind.get(kind) ?? [], getStepName);
  const failed = byName('failedSteps');
  const exitHandlers = [...byName('exitHandlers').keys()];
  // The graph has no planned steps inside a loop or another WorkflowTemplate.
  const planned = remaining.steps
    .filter(({ called }) => !isGroupTemplate(called?.template))
    .flatMap(({ path, called }) => {
      const name = path.at(-1) ?? '';
      const isUnnamed = path.length === 1 || name === 'onExit';
      return (isUnnamed && called?.template.name) || name;
    })
    .filter(name => !failed.has(name) && !exitHandlers.includes(name));
  return {
    failedSteps: limitNames(
      [...failed].map(([name, { length }]) =>
        length > 1 ? `${name} (${length} items)` : name,
      ),
    ),
    laterSteps: limitNames([
      ...new Set([...byName('laterSteps').keys(), ...planned]),
    ]),
    exitHandlers: limitNames(exitHandlers),
    ...(!remaining.isComplete && { isIncomplete: true }),
  };
}

/** Names the steps that have succeeded, and that a retry keeps. */
export function listKeptSteps(
  { graph }: Run,
  { removed }: NodeReset,
): string[] {
  const kept = graph.filter(
    ({ id, type, phase }) =>
      type !== 'Suspend' && phase === 'Succeeded' && !removed.has(id),
  );
  return [...new Set(kept.map(getStepName))];
}

function getStepName({
  name,
  displayName,
  templateName,
}: Run['graph'][number]): string {
  // Argo names an entrypoint or a handler that is a single step after the Workflow.
  return (
    name === displayName && templateName ? templateName : displayName
  ).replace(/\(.*/s, '');
}

function limitNames(names: string[]): string[] {
  return names.length > MAX_NAMES
    ? [...names.slice(0, MAX_NAMES), `and ${names.length - MAX_NAMES} more`]
    : names;
}
