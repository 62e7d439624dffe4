import { getEffectiveSpec } from '../effectiveSpec';
import type {
  ArgoNode,
  ArgoTemplate,
  ArgoWorkflowSpec,
  Workflow,
  WorkflowTemplate,
} from '../types';
import { findTemplateByName } from './findByName';

interface TemplateRef {
  name?: string;
  template?: string;
  clusterScope?: boolean;
}

/** The fields by which a task or a hook chooses its template. */
export interface TemplateChoice {
  inline?: unknown;
  templateRef?: TemplateRef;
  template?: string;
}

/** Where templates are looked up. An owner has the templates that can call each other by name. */
export interface TemplateSource<Owner, Template = ArgoTemplate> {
  findOwner(ref: TemplateRef): Owner | undefined;
  findTemplate(owner: Owner, name: string | undefined): Template | undefined;
  readInline(inline: object): Template | undefined;
}

export interface ResolvedTemplate<Owner, Template = ArgoTemplate> {
  template: Template;
  /** Resolves the template's own tasks. */
  owner: Owner;
}

/** Finds another WorkflowTemplate that a task refers to. */
export type TemplateLookup<T = WorkflowTemplate> = (
  name: string,
  clusterScope: boolean,
) => T | undefined;

/** Argo's `templateScope` for the templates of the Workflow itself. */
export const LOCAL_SCOPE = 'local/';

/** Walks tell templates apart by their identity. */
const inlineTemplates = new WeakMap<object, ArgoTemplate>();

/** Finds the template that a task or a hook runs. As in Argo, `inline` wins over `templateRef`, and that over `template`. */
export function resolveTemplate<Owner, Template>(
  { inline, templateRef: ref, template: name }: TemplateChoice,
  caller: Owner,
  source: TemplateSource<Owner, Template>,
): ResolvedTemplate<Owner, Template> | undefined {
  const owner = ref && !inline ? source.findOwner(ref) : caller;
  if (owner === undefined) return undefined;
  const template = inline
    ? source.readInline(Object(inline))
    : source.findTemplate(owner, ref ? ref.template : name);
  return template && { template, owner };
}

/** The templates of WorkflowTemplates, as they are before a run. */
export function createManifestSource(
  lookup: TemplateLookup,
): TemplateSource<WorkflowTemplate> {
  return {
    findOwner: ({ name = '', clusterScope }) =>
      lookup(name, clusterScope === true),
    findTemplate: ({ spec }, name) => findTemplateByName(spec.templates, name),
    readInline,
  };
}

/** The templates that Argo stored with a run, by `templateScope`. `own` stands in until Argo has stored the spec. */
export function createRunSource(
  workflow: Pick<Workflow, 'spec' | 'status'>,
  own: ArgoWorkflowSpec = getEffectiveSpec(workflow),
): TemplateSource<string> {
  const { workflowTemplateRef } = workflow.spec;
  const isOwn = (scope: string) =>
    scope.startsWith(LOCAL_SCOPE) ||
    (workflowTemplateRef && scope === toScope(workflowTemplateRef));
  return {
    findOwner: toScope,
    findTemplate: (scope, name) =>
      workflow.status?.storedTemplates?.[`${scope}/${name}`] ??
      (isOwn(scope) ? findTemplateByName(own.templates, name) : undefined),
    readInline,
  };
}

/** A node doesn't have its inline template. `locateNode` finds that too. */
export function findNodeTemplate(
  workflow: Workflow,
  { templateRef, templateName, templateScope }: ArgoNode,
): ArgoTemplate | undefined {
  return resolveTemplate(
    { templateRef, template: templateName },
    templateScope ?? LOCAL_SCOPE,
    createRunSource(workflow),
  )?.template;
}

/** Argo's `templateScope` for the templates of a WorkflowTemplate. */
export function toScope({ name, clusterScope }: TemplateRef): string {
  return `${clusterScope ? 'cluster' : 'namespaced'}/${name}`;
}

export function readInline(inline: object): ArgoTemplate {
  const template = inlineTemplates.get(inline) ?? { name: '', ...inline };
  inlineTemplates.set(inline, template);
  return template;
}
