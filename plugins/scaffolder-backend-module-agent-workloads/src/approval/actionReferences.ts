import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listStepLookups, type StepLookup } from './listStepLookups';
import { listStepsAfter, type TaskStep } from './readSteps';

/** Whether the steps after an approval can tell what was approved. */
export interface ActionReferences {
  /** The actions that no step refers to. They would run as proposed, whatever was approved. */
  required: ProposedAction[];
  /** IDs of the steps that read the whole output, if an action has no other reference. */
  wholeOutputSteps: string[];
  /** The actions without which a step would still run, with empty values for their parameters. */
  unguarded: Array<{ action: ProposedAction; stepId: string }>;
  /** The actions whose parameters no step reads, so that an edit would have no effect. */
  unread: ProposedAction[];
}

/** Without `actionId`, it can read any action. Without `field`, it can read any field. */
interface ActionLookup extends Omit<StepLookup, 'keys'> {
  stepId: string;
  property: (typeof STEP_PROPERTIES)[number];
  actionId?: string;
  field?: string;
}

const STEP_PROPERTIES = ['if', 'each', 'input'] as const;

export function findActionReferences(
  steps: readonly TaskStep[],
  approvalStepId: string | undefined,
  actions: readonly ProposedAction[],
): ActionReferences {
  const lookups = listActionLookups(steps, approvalStepId);
  const whole = lookups.filter(({ actionId }) => actionId === undefined);
  const listNamed = ({ id }: ProposedAction) =>
    lookups.filter(({ actionId }) => actionId === id);
  // The backend runs an action with `use` itself, and only as it was approved.
  const templateActions = actions.filter(({ use }) => !use);
  const unnamed = templateActions.filter(
    action => listNamed(action).length === 0,
  );
  return {
    required: whole.length > 0 ? [] : unnamed,
    wholeOutputSteps:
      unnamed.length > 0 ? [...new Set(whole.map(({ stepId }) => stepId))] : [],
    unguarded: templateActions.flatMap(action => {
      const stepId = findUnguardedStep([...listNamed(action), ...whole]);
      return stepId === undefined ? [] : { action, stepId };
    }),
    unread: templateActions.filter(
      action => ![...listNamed(action), ...whole].some(mayReadParameters),
    ),
  };
}

function listActionLookups(
  steps: readonly TaskStep[],
  approvalStepId: string | undefined,
): ActionLookup[] {
  const path = [approvalStepId, 'output', 'actions'];
  return listStepsAfter(steps, approvalStepId).flatMap(step =>
    STEP_PROPERTIES.flatMap(property =>
      listStepLookups(step[property])
        .filter(({ keys }) =>
          path.every((key, index) => (keys[index] ?? key) === key),
        )
        .map(({ keys, ...usage }) => {
          const [actionId, field] = keys.slice(path.length);
          return { ...usage, stepId: step.id, property, actionId, field };
        }),
    ),
  );
}

function findUnguardedStep(
  lookups: readonly ActionLookup[],
): string | undefined {
  if (lookups.some(({ property }) => property !== 'input')) return undefined;
  // A step whose input tests for the action can handle its absence.
  const testing = new Set(
    lookups.filter(({ isTested }) => isTested).map(({ stepId }) => stepId),
  );
  return lookups.find(
    ({ stepId, actionId, field, hasDefault }) =>
      actionId !== undefined &&
      field === 'parameters' &&
      !hasDefault &&
      !testing.has(stepId),
  )?.stepId;
}

function mayReadParameters({
  property,
  field,
  isTested,
}: ActionLookup): boolean {
  return field === undefined
    ? property !== 'if' && !isTested
    : field === 'parameters';
}
