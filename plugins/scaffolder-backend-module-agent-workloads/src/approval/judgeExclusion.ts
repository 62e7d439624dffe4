import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ActionLookup, StepPrediction } from './StepPredictor';

/** What the later steps do if an action is denied or excluded. */
export interface ExclusionVerdict {
  /** The steps that would run without the parameters that they read. */
  unguarded: StepPrediction[];
  /** True if a step is skipped, tests for the action, has a fallback, or receives the remaining actions. */
  isNoticed: boolean;
  warnings: string[];
}

/** `without` is the prediction for a decision without the action, and `proposed` that for a full approval. */
export function judgeExclusion(
  { id, title }: ProposedAction,
  without: readonly StepPrediction[],
  proposed: readonly StepPrediction[],
): ExclusionVerdict {
  const isOwn = ({ path }: ActionLookup) => path[0] === id;
  const related = without.filter(({ lookups }) => lookups.some(isOwn));
  const skipped = related.filter(
    ({ runs, lookups }) =>
      runs === 'no' &&
      lookups
        .filter(isOwn)
        .some(lookup => lookup.property !== 'input' || isParameter(lookup)),
  );
  const isAnySkipped = skipped.length > 0;
  const isSkippedAsProposed = ({ stepId }: StepPrediction) =>
    proposed.every(step => step.stepId !== stepId || step.runs === 'no');
  // A step with `if: not …` is meant to run without the action.
  const isAlternative = (step: StepPrediction) =>
    isAnySkipped && isSkippedAsProposed(step);
  const running = related.filter(
    step => step.runs !== 'no' && !isAlternative(step),
  );
  const receivers = without.filter(
    step =>
      receivesActions(step, proposed) &&
      (!isAnySkipped || step.lookups.some(isComputed)),
  );
  return {
    // Failing the approval would start a step with `failure()`, rather than prevent it.
    unguarded: related.filter(
      ({ runs, lookups }) =>
        (runs === 'yes' || runs === 'maybe') &&
        needsParameters(lookups.filter(isOwn)),
    ),
    isNoticed:
      isAnySkipped ||
      receivers.length > 0 ||
      running.some(({ lookups }) => lookups.filter(isOwn).some(seesAbsence)),
    warnings: [
      ...(skipped.every(isSkippedAsProposed) ? skipped : []).map(
        ({ stepId }) =>
          `The step ${stepId} is skipped anyway, so denying or excluding “${title}” may have no effect`,
      ),
      ...related
        .filter(({ lacksItems }) => lacksItems)
        .map(
          ({ stepId }) =>
            `The step ${stepId} fails the task if “${title}” is denied or excluded, because its loop then has no list. The template's author can add “| default([])” to its “each”`,
        ),
      ...running.map(({ stepId, runs, lookups }) => {
        const hasFallback = lookups.some(
          lookup => isOwn(lookup) && lookup.use === 'fallback',
        );
        return `The step ${stepId} ${
          runs === 'yes' ? 'still runs' : 'may still run'
        }${
          hasFallback ? ', with a fallback value,' : ''
        } if “${title}” is denied or excluded`;
      }),
      ...[...new Set(receivers.map(({ stepId }) => stepId))].map(
        formatWholeWarning,
      ),
    ],
  };
}

export function formatWholeWarning(stepId: string): string {
  return `The step ${stepId} reads the approved actions as a whole, so Backstage can't check that the template skips a denied or excluded action, or uses an edit`;
}

function isParameter({ path }: ActionLookup): boolean {
  return path[1] === 'parameters';
}

function isComputed({ path }: ActionLookup): boolean {
  return path.length > 0 && path[0] === undefined;
}

function needsParameters(lookups: readonly ActionLookup[]): boolean {
  const reached = lookups.filter(({ isReached }) => isReached);
  // As in `enabled: ${{ … is defined }}`, which tells the step to ignore its other inputs.
  const isTold = reached.some(
    lookup =>
      lookup.property === 'input' &&
      lookup.use === 'test' &&
      // Other fields, such as `destructive`, can be false for an approved action too.
      (lookup.path.length === 1 ||
        lookup.path[1] === 'id' ||
        lookup.path[1] === 'title'),
  );
  return reached
    .filter(isParameter)
    .some(
      ({ property, use }) =>
        property !== 'input' || (use === 'value' && !isTold),
    );
}

/** Printing a title doesn't count, nor does an `if` with text around its expression, which is always true. */
function seesAbsence({ property, use, path }: ActionLookup): boolean {
  return use !== 'value' || (path.length === 1 && property !== 'if');
}

function receivesActions(
  { stepId, runs, lookups }: StepPrediction,
  proposed: readonly StepPrediction[],
): boolean {
  return lookups.some(lookup => {
    if (lookup.path[0] !== undefined) return false;
    if (runs === 'no')
      return (
        lookup.property !== 'input' &&
        proposed.some(step => step.stepId === stepId && step.runs !== 'no')
      );
    // `if: ${{ steps.approval.output }}` is true for any approval.
    return lookup.property !== 'if' || runs !== 'yes';
  });
}
