import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasFailed } from '../argo/nodes/hasFailed';
import { withoutTries } from '../argo/nodes/tries';

export type StepFailure = NonNullable<AttemptView['failures']>[number];

/** What Argo says of a step that a stop interrupted, or kept from starting. */
const STOPPED = /(workflow shutdown|Stopped) with strategy/;
const ITEM = /\(\d+:[^()]*\)/g;
const EFFECTS: ReadonlyArray<StepFailure['effect']> = [
  'EndedRun',
  'Tolerated',
  'Recovered',
];

export const wasInterrupted = ({
  message = '',
}: Pick<NodeView, 'message'>): boolean => STOPPED.test(message);

/** The failed steps among `nodeIds`, the last to fail first. Without `nodeIds`, all failed steps. */
export function listFailedSteps(
  steps: readonly NodeView[],
  nodeIds?: ReadonlySet<string>,
): NodeView[] {
  return (
    steps
      // The pod of a container set stands for its containers.
      .filter(step => hasFailed(step) && step.type !== 'Container')
      .filter(({ id }) => nodeIds?.has(id) ?? true)
      // Argo's times have whole seconds, so the order of the graph decides a tie.
      .reverse()
      .sort((a, b) => (b.finishedAt ?? '').localeCompare(a.finishedAt ?? ''))
  );
}

/**
 * All failures of a run: first those that ended it, and within each effect the last to fail first. The items of a loop
 * share an entry. `endedBy` has the IDs of the steps that ended the run.
 */
export function listStepFailures(
  steps: readonly NodeView[],
  endedBy: readonly string[],
): StepFailure[] {
  const effects = classifyFailures(steps, new Set(endedBy));
  if (effects.size === 0) return [];
  const totals = countItems(steps);
  const failures = new Map<string, StepFailure>();
  for (const [{ id, name }, effect] of effects) {
    const path = withoutTries(name).replace(ITEM, '()');
    const key = `${effect} ${path}`;
    const total = totals.get(getLoopPath(name));
    const failure = failures.get(key) ?? {
      effect,
      nodeIds: [],
      ...(total !== undefined && { loop: { name: formatPath(path), total } }),
    };
    failure.nodeIds.push(id);
    failures.set(key, failure);
  }
  return EFFECTS.flatMap(effect =>
    [...failures.values()].filter(failure => failure.effect === effect),
  );
}

/** Each try of a retried group has its own steps, but a step counts once. */
function classifyFailures(
  steps: readonly NodeView[],
  endedBy: ReadonlySet<string>,
): Map<NodeView, StepFailure['effect']> {
  const effects = new Map<NodeView, StepFailure['effect']>();
  const counted = new Set<string>();
  const add = (step: NodeView, effect: StepFailure['effect']) => {
    const name = withoutTries(step.name);
    if (!counted.has(name)) effects.set(step, effect);
    counted.add(name);
  };
  const succeeded = steps.filter(({ phase }) => phase === 'Succeeded');
  const succeededNames = new Set(succeeded.map(s => withoutTries(s.name)));
  for (const step of listFailedSteps(steps, endedBy)) add(step, 'EndedRun');
  for (const step of listFailedSteps(steps))
    if (step.type !== 'Suspend' && !wasInterrupted(step))
      add(
        step,
        succeededNames.has(withoutTries(step.name)) ? 'Recovered' : 'Tolerated',
      );
  for (const step of succeeded)
    if (step.tries?.some(hasFailed)) add(step, 'Recovered');
  return effects;
}

/** The name of the innermost item that a step is in. Empty outside of loops. */
function getItemName(name: string): string {
  const plain = withoutTries(name);
  return plain.slice(0, plain.lastIndexOf(')') + 1);
}

function getLoopPath(name: string): string {
  return getItemName(name).replace(ITEM, '()');
}

/** The number of items that each loop has started. */
function countItems(steps: readonly NodeView[]): Map<string, number> {
  const totals = new Map<string, number>();
  for (const item of new Set(steps.map(({ name }) => getItemName(name)))) {
    const path = getLoopPath(item);
    if (path) totals.set(path, (totals.get(path) ?? 0) + 1);
  }
  return totals;
}

/** `run[1].region().deploy` becomes `region / deploy`. */
function formatPath(path: string): string {
  const start = path.lastIndexOf('.', path.indexOf('('));
  return path
    .slice(start + 1)
    .replace(/\(\)|\[\d+\]/g, '')
    .replaceAll('.', ' / ');
}
