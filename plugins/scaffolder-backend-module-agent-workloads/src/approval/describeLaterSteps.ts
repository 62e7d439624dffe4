import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { judgeEdit, listEditableParameters } from './judgeEdit';
import { judgeExclusion } from './judgeExclusion';
import {
  StepPredictor,
  type StepPrediction,
  type TaskSpec,
} from './StepPredictor';

export interface LaterSteps {
  /** The gate refuses both the exclusion and the edit of these actions. */
  requiredActions: string[];
  stepWarnings?: string[];
}

/** The API's limits. */
const MAX_WARNINGS = 20;
const MAX_WARNING_LENGTH = 1024;
/** Every action has its own prediction, so an `each` over them takes quadratic time. */
const MAX_ITEMS = 100;

/** Tells the gate and the task's log how far the later steps can follow a partial approval. */
export function describeLaterSteps(
  { step, logger }: Pick<ActionContext<{}>, 'step' | 'logger'>,
  spec: TaskSpec,
  actions: readonly ProposedAction[],
): LaterSteps {
  const predictor = new StepPredictor(spec, step?.id, MAX_ITEMS);
  const proposed = predictor.predict({ actions });
  // Only leaving out one of these can change the prediction. `undefined` stands for a condition on all actions.
  const mentioned = new Set(
    proposed.flatMap(({ lookups }) =>
      lookups
        .filter(
          ({ path, property }) =>
            path[0] !== undefined || (property === 'if' && path.length === 0),
        )
        .map(({ path }) => path[0]),
    ),
  );
  // The backend runs an action with `use` itself, and only as it was approved.
  const verdicts = actions
    .filter(({ use }) => !use)
    .map(action => {
      const others = actions.filter(other => other !== action);
      const without =
        mentioned.has(action.id) || mentioned.has(undefined)
          ? predictor.predict({ actions: others })
          : proposed;
      return judgeAction(action, {
        without,
        proposed,
        isOnly: others.length === 0,
      });
    });
  const warnings = [
    ...predictor.listSyntaxWarnings(),
    ...new Set(verdicts.flatMap(verdict => verdict.warnings)),
  ];
  warnings.forEach(warning => logger.warn(warning));
  return {
    requiredActions: verdicts
      .filter(({ isRequired }) => isRequired)
      .map(({ id }) => id),
    ...(warnings.length > 0 && { stepWarnings: limitWarnings(warnings) }),
  };
}

function judgeAction(
  action: ProposedAction,
  {
    without,
    proposed,
    isOnly,
  }: { without: StepPrediction[]; proposed: StepPrediction[]; isOnly: boolean },
): { id: string; isRequired: boolean; warnings: string[] } {
  const { id, title, schema } = action;
  const { unguarded, isNoticed, warnings } = judgeExclusion(
    action,
    without,
    proposed,
  );
  const edit = judgeEdit(action, listEditableParameters(action), proposed);
  const canExclude =
    unguarded.length > 0
      ? unguarded.every(step => mayBeSkipped(step, id))
      : isNoticed;
  if (!canExclude && !(schema && edit.isRead))
    return { id, isRequired: true, warnings: [] };
  const stops = unguarded.map(
    step =>
      `If “${title}” is denied or excluded, the task ${
        mayBeSkipped(step, id) ? 'may stop' : 'stops'
      }, because the step ${step.stepId} would still run`,
  );
  if (stops.length === 0 && !isNoticed)
    stops.push(
      `If “${title}” is denied or excluded, the task stops, because no step would be skipped`,
    );
  const exclusionWarnings = stops.length > 0 ? stops : warnings;
  return {
    id,
    isRequired: false,
    // Without its only action, the task stops anyway.
    warnings: [...(isOnly ? [] : exclusionWarnings), ...edit.warnings],
  };
}

/** An answer, or the exclusion of another action, could still skip it. */
function mayBeSkipped({ runs, lookups }: StepPrediction, id: string): boolean {
  return (
    runs !== 'yes' ||
    lookups.some(({ property, path }) => property !== 'input' && path[0] !== id)
  );
}

function limitWarnings(warnings: readonly string[]): string[] {
  const shown =
    warnings.length > MAX_WARNINGS
      ? [
          ...warnings.slice(0, MAX_WARNINGS - 1),
          `The task's log has ${
            warnings.length - MAX_WARNINGS + 1
          } more warnings about its steps`,
        ]
      : warnings;
  return shown.map(warning =>
    warning.length > MAX_WARNING_LENGTH
      ? `${[...warning].slice(0, MAX_WARNING_LENGTH - 1).join('')}…`
      : warning,
  );
}
