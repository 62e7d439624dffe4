import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { sortByDependencies } from '../steps/sortByDependencies';

const NEVER_RAN = ['NotStarted', 'Skipped', 'Omitted'];

/** Argo runs these beside a step: `init` prepares its files, and `wait` stores its results. */
export const ARGO_CONTAINERS = ['init', 'wait'] as const;

export function hasLog({ type, phase }: NodeView): boolean {
  return type === 'Pod' && !NEVER_RAN.includes(phase);
}

/** The steps that have a log, in order. */
export function listStepsWithLogs(nodes: readonly NodeView[]): NodeView[] {
  return sortByDependencies(nodes).filter(hasLog);
}

/** Whether a step still writes its log. */
export function isStepActive({ phase }: Pick<NodeView, 'phase'>): boolean {
  return phase === 'Pending' || phase === 'Running';
}

/** The containers that run the step itself: those of a container set, the failed ones first, or else `main`. */
export function listOwnContainers(
  step: NodeView,
  nodes: readonly NodeView[],
): string[] {
  const containers = nodes.filter(
    ({ type, name }) =>
      type === 'Container' &&
      [`${step.name}.`, `${step.name}(`].some(start => name.startsWith(start)),
  );
  const failed = containers.filter(({ phase }) => phase === 'Failed');
  const names = [...failed, ...containers].map(each => each.displayName);
  return names.length > 0
    ? [...new Set(names)]
    : [step.pod?.containers[0]?.name ?? 'main'];
}

/** The containers of a step's pod, starting with the one that blocks or failed it, and then its own. */
export function listContainers(
  step: NodeView,
  nodes: readonly NodeView[],
): string[] {
  const listed = step.pod?.containers.map(({ name }) => name) ?? [];
  const all = [
    step.blocked?.container ?? step.failedContainer ?? [],
    listOwnContainers(step, nodes),
    // An older archive doesn't have the pod.
    listed.length > 0 ? listed : ARGO_CONTAINERS,
  ];
  return [...new Set(all.flat())];
}

/** The selected step if it is active, or else the first active one. */
export function findActiveStep(
  { nodes, archived }: Pick<AttemptView, 'nodes' | 'archived'>,
  chosen: string | undefined,
): NodeView | undefined {
  // An archived run's steps can still be marked as running.
  if (archived) return undefined;
  const active = listStepsWithLogs(nodes).filter(isStepActive);
  return active.find(({ id }) => id === chosen) ?? active[0];
}

/** The id of a step's last try, which writes the newest log. */
export function getLastTryId({ id, tries = [] }: NodeView): string {
  return tries.at(-1)?.id ?? id;
}
