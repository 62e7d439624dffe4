import {
  createLocalResolver,
  planSteps,
  type PlannedStep,
} from '../pipeline/plannedSteps';
import type {
  ArgoTask,
  ArgoTemplate,
  ArgoWorkflowSpec,
  Workflow,
} from '../argo/types';
import { isRecord } from '../isRecord';
import type { RunKind } from './runKind';

/**
 * Uses the spec that Argo stored with the run, because later changes of the template don't change the run. Only in a
 * connected namespace does it look into inline templates and the groups of other WorkflowTemplates. In an environment,
 * the digests of older gates depend on the plan.
 */
export function planWorkflowSteps(
  { spec, status }: Workflow,
  { template, kind }: { template?: ArgoWorkflowSpec; kind: RunKind },
): PlannedStep[] {
  const own = spec.templates?.length ? spec : undefined;
  const pipeline = status?.storedWorkflowTemplateSpec ?? own ?? template;
  const local = createLocalResolver(pipeline);
  const stored = status?.storedTemplates ?? {};
  const scopes = new Map<ArgoTask, string>();
  const seen = new Set<ArgoTemplate>();
  return planSteps(pipeline, task => {
    const { templateRef: ref, inline } = task;
    const scope = ref
      ? `${ref.clusterScope ? 'cluster' : 'namespaced'}/${ref.name}`
      : scopes.get(task);
    const named = scope
      ? stored[`${scope}/${ref?.template ?? task.template}`]
      : local(task);
    if (kind.hasFixedSteps) return named;
    const found = isRecord(inline) ? (inline as ArgoTemplate) : named;
    if (scope && found && !seen.has(found)) {
      seen.add(found);
      for (const inner of found.dag?.tasks ?? found.steps?.flat() ?? [])
        scopes.set(inner, scope);
    }
    return found;
  });
}
