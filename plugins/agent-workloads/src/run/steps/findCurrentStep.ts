import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listEndingSteps } from '../failures/failedSteps';
import { sortByUrgency, type GateStates } from './stepStates';

const ACTIVE: ReadonlyArray<NodeView['phase']> = [
  'Pending',
  'Running',
  'Waiting',
];

/** Where a run is: at the step that ended it, at its most urgent active step, or else at the last one that finished. */
export function findCurrentStep(
  view: Pick<AttemptView, 'nodes' | 'failures'>,
  gates: GateStates,
): NodeView | undefined {
  const { nodes } = view;
  const active = nodes.filter(({ phase }) => ACTIVE.includes(phase));
  return (
    listEndingSteps(view)[0] ??
    sortByUrgency(active, gates)[0] ??
    nodes
      .filter(({ finishedAt, type }) => finishedAt && type !== 'Skipped')
      .sort((a, b) => (a.finishedAt ?? '').localeCompare(b.finishedAt ?? ''))
      .at(-1)
  );
}
