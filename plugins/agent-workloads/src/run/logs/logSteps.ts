import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

const NEVER_RAN = ['NotStarted', 'Skipped', 'Omitted'];

/** The steps that have a log. */
export function listStepsWithLogs(nodes: readonly NodeView[]): NodeView[] {
  return nodes.filter(
    ({ type, phase }) => type === 'Pod' && !NEVER_RAN.includes(phase),
  );
}

/** Whether a step still writes its log. */
export function isStepActive({ phase }: Pick<NodeView, 'phase'>): boolean {
  return phase === 'Pending' || phase === 'Running';
}

/** The step whose log opens by default: a failed one, else an active one, else the last. */
export function findDefaultStep(
  steps: readonly NodeView[],
): NodeView | undefined {
  return (
    steps.find(({ phase }) => phase === 'Failed' || phase === 'Error') ??
    steps.find(isStepActive) ??
    steps.at(-1)
  );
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
