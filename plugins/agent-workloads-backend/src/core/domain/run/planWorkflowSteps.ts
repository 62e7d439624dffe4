import { planSteps, type PlannedStep } from '../pipeline/plannedSteps';
import type {
  ArgoTask,
  ArgoTemplate,
  ArgoWorkflowSpec,
  Workflow,
} from '../argo/types';
import type { RunKind } from './runKind';
import {
  createRunSource,
  LOCAL_SCOPE,
  resolveTemplate,
} from '../argo/templates/resolveTemplate';
import { listTemplateTasks } from '../argo/templates/calls';

/**
 * Uses the spec that Argo stored with the run, because later changes of the template don't change the run. Only in a
 * connected namespace does it look into inline templates and the groups of other WorkflowTemplates. In an environment,
 * the digests of older gates depend on the plan.
 */
export function planWorkflowSteps(
  workflow: Workflow,
  { template, kind }: { template?: ArgoWorkflowSpec; kind: RunKind },
): PlannedStep[] {
  const { spec, status } = workflow;
  const own = spec.templates?.length ? spec : undefined;
  const pipeline = status?.storedWorkflowTemplateSpec ?? own ?? template;
  const source = createRunSource(workflow, pipeline);
  if (kind.hasFixedSteps)
    return planSteps(
      pipeline,
      task =>
        resolveTemplate({ ...task, inline: undefined }, LOCAL_SCOPE, source)
          ?.template,
    );
  const scopes = new Map<ArgoTask, string>();
  const seen = new Set<ArgoTemplate>();
  return planSteps(pipeline, task => {
    const found = resolveTemplate(
      task,
      scopes.get(task) ?? LOCAL_SCOPE,
      source,
    );
    if (found && !seen.has(found.template)) {
      seen.add(found.template);
      for (const inner of listTemplateTasks(found.template))
        scopes.set(inner.task, found.owner);
    }
    return found?.template;
  });
}
