import { mergeWorkflowSpec } from '../../argo/templates/mergeWorkflowSpec';
import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import type { Workflow, WorkflowTemplate } from '../../argo/types';
import type { Connection } from '../../pipeline/connected/Connection';
import { buildConnectedArguments } from '../../pipeline/connected/templateParameters';
import { listRunCalls } from '../calls/listRunCalls';

export interface PlannedLaunch {
  connection: Connection;
  template: WorkflowTemplate;
  lookup: TemplateLookup;
  parameters: Readonly<Record<string, string>> | undefined;
}

/** A launch with the templates that Argo would store for it, so that it is read like the run that it becomes. */
export function planStartedWorkflow({
  template,
  lookup,
  parameters,
}: PlannedLaunch): Workflow {
  const { apiVersion, kind, metadata } = template;
  const spec = {
    workflowTemplateRef: {
      name: metadata.name,
      clusterScope: kind === 'ClusterWorkflowTemplate',
    },
    arguments: { parameters: buildConnectedArguments(template, parameters) },
  };
  const storedWorkflowTemplateSpec = mergeWorkflowSpec(
    { spec },
    () => template,
  );
  return withStoredTemplates(
    {
      apiVersion,
      kind: 'Workflow',
      metadata: { ...metadata, annotations: {} },
      spec,
      status: { storedWorkflowTemplateSpec },
    },
    lookup,
  );
}

/** Adds today's version of each template that Argo hasn't stored for a Workflow. */
export function withStoredTemplates(
  workflow: Workflow,
  lookup: TemplateLookup,
): Workflow {
  const { status } = workflow;
  return {
    ...workflow,
    status: {
      ...status,
      storedWorkflowTemplateSpec: mergeWorkflowSpec(workflow, lookup),
      storedTemplates: {
        ...status?.storedTemplates,
        ...listRunCalls(workflow, lookup).unstored,
      },
    },
  };
}
