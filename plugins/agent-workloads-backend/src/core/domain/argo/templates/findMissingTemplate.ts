import type {
  ArgoTask,
  ArgoTemplate,
  ArgoWorkflowSpec,
  WorkflowTemplate,
} from '../types';
import { isChosenAtRunTime, listCalls, listHookCalls } from './calls';

/** `unknown` if the backend can't read such templates. */
type Lookup = (
  name: string,
  clusterScope: boolean,
) => WorkflowTemplate | 'missing' | 'unknown';

interface MissingTemplate {
  kind: WorkflowTemplate['kind'];
  name: string;
}

/**
 * The first WorkflowTemplate that a run of this spec would need, and that doesn't exist. Like Argo's validation, it follows
 * the calls from the entrypoint and the hooks, whatever their conditions.
 */
export function findMissingTemplate(
  spec: ArgoWorkflowSpec | undefined,
  lookup: Lookup,
): MissingTemplate | undefined {
  const missing: MissingTemplate[] = [];
  const visited = new Set<ArgoTemplate>();
  const open = (ref: { name: string; clusterScope?: boolean }) => {
    const found = lookup(ref.name, ref.clusterScope === true);
    if (found === 'missing')
      missing.push({
        kind: ref.clusterScope ? 'ClusterWorkflowTemplate' : 'WorkflowTemplate',
        name: ref.name,
      });
    return typeof found === 'string' ? undefined : found.spec;
  };
  const visit = (
    task: ArgoTask,
    caller: ArgoWorkflowSpec | undefined,
  ): void => {
    if (isChosenAtRunTime(task)) return;
    const scope = task.templateRef ? open(task.templateRef) : caller;
    const name = task.templateRef?.template ?? task.template;
    const template = scope?.templates?.find(each => each.name === name);
    if (!template || visited.has(template)) return;
    visited.add(template);
    for (const call of listCalls(template)) visit(call.task, scope);
  };
  try {
    const root = {
      ...(spec?.workflowTemplateRef && open(spec.workflowTemplateRef)),
      ...spec,
    };
    for (const template of [root.entrypoint, root.onExit])
      if (template) visit({ name: template, template }, root);
    for (const { task } of listHookCalls(root, '', '')) visit(task, root);
  } catch {
    // Argo's minimal CRDs accept fields of any type. Argo reports those in an event.
  }
  return missing[0];
}
