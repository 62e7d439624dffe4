import { mayCallAnyTemplate } from '../../argo/templates/mayCallAnyTemplate';
import type { TemplateLookup } from '../../argo/templates/resolveTemplate';
import type {
  ArgoTemplate,
  Workflow,
  WorkflowTemplate,
} from '../../argo/types';
import type { Connection } from '../../pipeline/connected/Connection';
import {
  findLauncherDenial,
  type Launcher,
} from '../../pipeline/connected/launchers';
import { listTemplateCalls } from '../../pipeline/connected/listTemplateCalls';
import { matchWorkflowStartRules } from '../../rules/approval/matchStartRules';
import { planStartedWorkflow } from '../../run/start/planStartedWorkflow';

interface Place {
  connection: Connection;
  lookup: TemplateLookup;
}

/** Why writing this Workflow would go around a `beforeStart` rule or a template's `launchers`. What can't be ruled out refuses it too. */
export function findApprovalRefusal(
  workflow: Workflow,
  place: Place,
  user: Launcher,
): string | undefined {
  const { approvalRules, templates } = place.connection;
  const isGuarded =
    approvalRules.some(({ beforeStart }) => beforeStart) ||
    templates.some(({ launchers }) => launchers);
  if (!isGuarded) return undefined;
  try {
    return checkWorkflow(workflow, place, user);
  } catch {
    // Argo's minimal CRDs accept fields of any type.
    return "Backstage can't read its steps, so it can't tell whether it needs an approval. Check it with argo lint";
  }
}

function checkWorkflow(
  workflow: Workflow,
  { connection, lookup }: Place,
  user: Launcher,
): string | undefined {
  const template = toMergedTemplate(workflow, lookup);
  const calls = listTemplateCalls(connection, template, lookup);
  const references = [
    workflow.spec.workflowTemplateRef ?? [],
    ...calls.map(({ task }) => task.templateRef ?? []),
  ].flat();
  const { status } = planStartedWorkflow({
    connection,
    template,
    lookup,
    parameters: undefined,
  });
  // Only the Workflow's own reference says whether it has a template, and a retry keeps the templates that Argo stored. It reads the others anew.
  const storedTemplates = {
    ...status?.storedTemplates,
    ...workflow.status?.storedTemplates,
  };
  const planned = {
    ...workflow,
    status: { ...(workflow.status ?? status), storedTemplates },
  };
  const [rule] = matchWorkflowStartRules(connection, planned);
  if (rule)
    return `The approval rule ${rule.name} ${
      rule.uncertain ? 'may apply' : 'applies'
    } before its start, because ${
      rule.reason
    }. An outside run can't wait for that approval`;
  const parent = calls.find(({ callee }) => mayStartTemplate(callee));
  if (parent)
    return `Its step ${parent.task.name} may create a Workflow from a template, so Backstage can't tell whether that needs an approval`;
  const called = Object.values(status?.storedTemplates ?? {});
  if (mayCallAnyTemplate(template.spec, called)) {
    const denial = connection.templates
      .map(entry => findLauncherDenial(connection, toTemplateName(entry), user))
      .find(Boolean);
    if (denial) return `It chooses a template at run time. ${denial}`;
  }
  const unknown = references.find(
    ({ name, clusterScope = false }) =>
      !name.includes('{{') && !lookup(name, clusterScope),
  );
  if (unknown)
    return `The template ${unknown.name} doesn't exist, or Backstage can't read it`;
  return references
    .map(each => findLauncherDenial(connection, toTemplateName(each), user))
    .find(Boolean);
}

function mayStartTemplate(template: ArgoTemplate | undefined): boolean {
  const { manifest, manifestFrom } = Object(template?.resource);
  return (
    Boolean(manifestFrom) || /templateRef|^\s*\{\{/i.test(String(manifest))
  );
}

function toTemplateName(ref: { name: string; clusterScope?: boolean }) {
  const kind = `${ref.clusterScope ? 'Cluster' : ''}WorkflowTemplate`;
  return { name: ref.name, kind };
}

/** The spec that Argo would run, as a template. A Workflow's fields replace those of its template, and its hooks and parameters do so by name. */
function toMergedTemplate(
  { apiVersion, metadata, spec, status }: Workflow,
  lookup: TemplateLookup,
): WorkflowTemplate {
  const { name, clusterScope = false } = spec.workflowTemplateRef ?? {};
  const base = name ? lookup(name, clusterScope)?.spec : undefined;
  const parameters = new Map(
    (base?.arguments?.parameters ?? []).map(each => [each.name, each]),
  );
  for (const own of spec.arguments?.parameters ?? [])
    if (own.value !== undefined || own.valueFrom || !parameters.has(own.name))
      parameters.set(own.name, own);
  return {
    apiVersion,
    kind: clusterScope ? 'ClusterWorkflowTemplate' : 'WorkflowTemplate',
    metadata: { ...metadata, name: name ?? metadata.name },
    spec: status?.storedWorkflowTemplateSpec ?? {
      ...base,
      ...spec,
      entrypoint: spec.entrypoint || base?.entrypoint,
      onExit: spec.onExit || base?.onExit,
      hooks: { ...base?.hooks, ...spec.hooks },
      templates: [...(spec.templates ?? []), ...(base?.templates ?? [])],
      arguments: { parameters: [...parameters.values()] },
    },
  };
}
