import type { ArgoParameter, ArgoWorkflowSpec, Workflow } from '../types';
import type { TemplateLookup } from './resolveTemplate';

/**
 * The spec that Argo runs, also before it has stored that. A Workflow's fields replace those of its template, and its
 * hooks and parameters do so by name.
 */
export function mergeWorkflowSpec(
  { spec, status }: Pick<Workflow, 'spec' | 'status'>,
  lookup: TemplateLookup,
): ArgoWorkflowSpec {
  if (status?.storedWorkflowTemplateSpec)
    return status.storedWorkflowTemplateSpec;
  const ref = spec.workflowTemplateRef;
  const base = ref && lookup(ref.name, ref.clusterScope === true)?.spec;
  if (!base) return spec;
  const parameters = new Map(
    (base.arguments?.parameters ?? []).map(each => [each.name, each]),
  );
  for (const own of spec.arguments?.parameters ?? [])
    parameters.set(own.name, mergeParameter(parameters.get(own.name), own));
  return {
    ...base,
    ...spec,
    entrypoint: spec.entrypoint || base.entrypoint,
    onExit: spec.onExit || base.onExit,
    hooks: { ...base.hooks, ...spec.hooks },
    templates: [...(spec.templates ?? []), ...(base.templates ?? [])],
    arguments: { parameters: [...parameters.values()] },
  };
}

/** A given value keeps the template's ConfigMap beside it, because Argo 3.5 and 3.6 then prefer the ConfigMap. */
function mergeParameter(
  base: ArgoParameter | undefined,
  own: ArgoParameter,
): ArgoParameter {
  if (!base || own.valueFrom) return own;
  if (own.value === undefined) return base;
  return base.valueFrom?.configMapKeyRef
    ? { ...own, valueFrom: base.valueFrom }
    : own;
}
