import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findActionReferences } from './actionReferences';
import { warnAboutWholeOutput } from './assertStepsFollow';
import type { TaskStep } from './readSteps';

export interface LaterSteps {
  requiredActions: string[];
  readsWholeOutput: boolean;
}

/** Tells the gate and the task's log how far the later steps can follow a partial approval. */
export function describeLaterSteps(
  ctx: Pick<ActionContext<{}>, 'step' | 'logger'>,
  { steps }: { steps: readonly TaskStep[] },
  actions: readonly ProposedAction[],
): LaterSteps {
  const references = findActionReferences(steps, ctx.step?.id, actions);
  warnAboutWholeOutput(ctx, references);
  const uneditable = references.unguarded
    .map(({ action }) => action)
    .filter(({ schema }) => !schema);
  return {
    requiredActions: [...references.required, ...uneditable].map(
      ({ id }) => id,
    ),
    readsWholeOutput: references.wholeOutputSteps.length > 0,
  };
}
