import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import type {
  ArgoTemplate,
  Workflow,
  WorkflowTemplate,
} from '../../argo/types';
import type { Connection } from '../../pipeline/connected/Connection';
import { listTemplateCalls } from '../../pipeline/connected/listTemplateCalls';
import { buildConnectedArguments } from '../../pipeline/connected/templateParameters';

export interface PlannedLaunch {
  connection: Connection;
  template: WorkflowTemplate;
  lookup: TemplateLookup;
  parameters: Readonly<Record<string, string>> | undefined;
}

/** A launch with the templates that Argo would store for it, so that it is read like the run that it becomes. */
export function planStartedWorkflow({
  connection,
  template,
  lookup,
  parameters,
}: PlannedLaunch): Workflow {
  const { apiVersion, kind, metadata, spec } = template;
  const values = new Map(
    [
      ...(spec.arguments?.parameters ?? []),
      ...buildConnectedArguments(template, parameters),
    ].map(each => [each.name, each]),
  );
  const storedTemplates: Record<string, ArgoTemplate> = {};
  for (const { task } of listTemplateCalls(connection, template, lookup)) {
    const { name, clusterScope = false } = task.templateRef ?? {};
    const scope = `${clusterScope ? 'cluster' : 'namespaced'}/${name}`;
    for (const each of (name && lookup(name, clusterScope)?.spec.templates) ||
      [])
      storedTemplates[`${scope}/${each.name}`] = each;
  }
  return {
    apiVersion,
    kind: 'Workflow',
    metadata: { ...metadata, annotations: {} },
    spec: {
      workflowTemplateRef: {
        name: metadata.name,
        clusterScope: kind === 'ClusterWorkflowTemplate',
      },
    },
    status: {
      storedWorkflowTemplateSpec: {
        ...spec,
        arguments: { parameters: [...values.values()] },
      },
      storedTemplates,
    },
  };
}
