import type {
  AttemptView,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listEndingSteps } from '../failures/failedSteps';
import { findLastMainStep } from './exitHandler';
import { sortByDependencies } from './sortByDependencies';
import { sortByUrgency, type GateStates } from './stepStates';

const ACTIVE: ReadonlyArray<NodeView['phase']> = [
  'Pending',
  'Running',
  'Waiting',
];

/** Where a run is: at the step that ended it, at its most urgent active step, or else at the last main step that finished. */
export function findCurrentStep(
  view: Pick<AttemptView, 'nodes' | 'failures' | 'workflowName'>,
  gates: GateStates,
): NodeView | undefined {
  const { nodes } = view;
  const active = nodes.filter(({ phase }) => ACTIVE.includes(phase));
  // Argo's times have whole seconds, so the steps' order decides a tie.
  const finished = sortByDependencies(nodes)
    .filter(({ finishedAt, type }) => finishedAt && type !== 'Skipped')
    .sort((a, b) => (a.finishedAt ?? '').localeCompare(b.finishedAt ?? ''));
  return (
    listEndingSteps(view)[0] ??
    sortByUrgency(active, gates)[0] ??
    findLastMainStep(view, finished)
  );
}
