import type {
  AttemptView,
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getShownState } from '../../shared/theme/tone';
import { isInExitHandler } from '../steps/exitHandler';

type Failures = Pick<AttemptView, 'nodes' | 'failures'>;

/** The steps that ended the run, as the backend decided, in its order. */
export function listEndingSteps(view: Failures): NodeView[] {
  return listSteps(view, 'EndedRun');
}

/** The steps whose errors Overview shows without a click. A stop or a rejection explains itself. */
export function listShownFailures(view: AttemptView): NodeView[] {
  if (view.phase === 'Completed') return listSteps(view, 'Tolerated');
  return getShownState(view) === 'Failed'
    ? listEndingSteps(view).filter(({ type }) => type !== 'Suspend')
    : [];
}

/** The backend blames the exit handler only if the entrypoint has succeeded. */
export function hasOnlyExitHandlerFailed(view: AttemptView): boolean {
  const steps = listEndingSteps(view);
  return steps.length > 0 && steps.every(step => isInExitHandler(view, step));
}

export function findFailure(
  { failures = [] }: Failures,
  step: NodeView,
): NonNullable<Failures['failures']>[number] | undefined {
  return failures.find(({ nodeIds }) => nodeIds.includes(step.id));
}

/** True if Overview tells of the attempt's failure in a card, which replaces the page's banner and its Retry. */
export function hasFailureCard(record: WorkloadDetail): boolean {
  return record.phase === 'Failed' && getShownState(record) === 'Failed';
}

function listSteps(
  { nodes, failures = [] }: Failures,
  effect: 'EndedRun' | 'Tolerated',
): NodeView[] {
  const byId = new Map(nodes.map(step => [step.id, step]));
  return failures
    .filter(failure => failure.effect === effect)
    .flatMap(({ nodeIds }) => nodeIds.flatMap(id => byId.get(id) ?? []));
}
