import type {
  ShownGateState,
  NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getStepState, type StepTone } from '../../shared/theme/tone';

/** States of gates, by node id. */
export type GateStates = ReadonlyMap<string, ShownGateState>;

/** The most urgent first. */
const URGENCY: readonly StepTone[] = [
  'failed',
  'bypassed',
  'rejected',
  'expired',
  'blocked',
  'retrying',
  'waiting',
  'running',
  'idle',
  'stopped',
  'skipped',
  'answered',
  'ok',
];

const getStepTone = (step: NodeView, gates: GateStates): StepTone =>
  getStepState(step, gates.get(step.id)).tone;

/** Number of steps per state, the most urgent first. */
export function countStates(
  steps: readonly NodeView[],
  gates: GateStates,
): Array<{ tone: StepTone; count: number }> {
  const counts = new Map<StepTone, number>();
  for (const step of steps) {
    const tone = getStepTone(step, gates);
    counts.set(tone, (counts.get(tone) ?? 0) + 1);
  }
  return URGENCY.flatMap(tone => {
    const count = counts.get(tone);
    return count ? [{ tone, count }] : [];
  });
}

/** Sorts steps, the most urgent first. */
export function sortByUrgency(
  steps: readonly NodeView[],
  gates: GateStates,
): NodeView[] {
  const rank = new Map(
    steps.map(step => [step, URGENCY.indexOf(getStepTone(step, gates))]),
  );
  return [...steps].sort((a, b) => (rank.get(a) ?? 0) - (rank.get(b) ?? 0));
}
