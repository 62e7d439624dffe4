import type { Connection } from '../pipeline/connected/Connection';
import type { Workflow, WorkflowTemplate } from '../argo/types';
import { isRecord } from '../isRecord';
import { listRunParameters } from './runParameters';
import { listTemplateParameters } from '../pipeline/connected/templateParameters';
import { listSettableNames } from '../pipeline/listSettableNames';
import {
  computeSharedFieldsDigest,
  IGNORED_FIELDS,
  SHARED_FIELDS_ANNOTATION,
} from '../pipeline/sharedFields';
import { omitStepTitle } from '../pipeline/stepTitle';
import type { TemplateLookup } from '../argo/templates/resolveTemplate';

/**
 * True if a new attempt would run other steps or fixed parameters. It compares with the copy that Argo stored, so it
 * works for runs that anybody started.
 */
export function hasPipelineChanged(
  workflow: Workflow,
  lookup: TemplateLookup,
  connection?: Connection,
): boolean {
  const { spec, status, metadata } = workflow;
  const findEdited: TemplateLookup = (name, clusterScope) => {
    const found = lookup(name, clusterScope);
    const isUntouched =
      found?.metadata.generation === 1 &&
      found.metadata.creationTimestamp < metadata.creationTimestamp;
    return isUntouched ? undefined : found;
  };
  const ref = spec.workflowTemplateRef;
  const pipeline = ref && findEdited(ref.name, ref.clusterScope === true);
  if (
    pipeline &&
    differsFromRun(pipeline, workflow, listSettableNames(pipeline, connection))
  )
    return true;
  // The steps that come from other WorkflowTemplates.
  return Object.entries(status?.storedTemplates ?? {}).some(([key, stored]) => {
    const [scope, name = '', step] = key.split('/');
    const source = findEdited(name, scope === 'cluster');
    if (source === pipeline) return false;
    const current = source?.spec.templates?.find(each => each.name === step);
    return current && !isContained(omitStepTitle(current), stored);
  });
}

function differsFromRun(
  pipeline: WorkflowTemplate,
  workflow: Workflow,
  settable: readonly string[],
): boolean {
  const stored = workflow.status?.storedWorkflowTemplateSpec;
  if (!stored) return false;
  const digest = workflow.metadata.annotations?.[SHARED_FIELDS_ANNOTATION];
  if (digest && digest !== computeSharedFieldsDigest(pipeline)) return true;
  const {
    templates = [],
    arguments: _arguments,
    suspend: _suspend,
    ...fields
  } = pipeline.spec;
  const steps = new Map(
    stored.templates?.map(step => [step.name, omitStepTitle(step)]),
  );
  const values = new Map(
    listRunParameters(workflow)?.map(({ name, value }) => [name, value]),
  );
  const passed = workflow.spec.arguments?.parameters ?? [];
  const chosen = new Set([...settable, ...passed.map(({ name }) => name)]);
  return (
    templates.map(omitStepTitle).some(step => {
      const before = steps.get(step.name);
      return !isContained(step, before) || !isContained(before, step);
    }) ||
    // Argo merges the Workflow's own fields and its `workflowDefaults` into the copy.
    Object.entries(fields).some(
      ([name, value]) =>
        workflow.spec[name] === undefined && !isContained(value, stored[name]),
    ) ||
    listTemplateParameters(pipeline).some(
      ({ name, default: value }) =>
        !chosen.has(name) && values.has(name) && values.get(name) !== value,
    )
  );
}

/** True if `whole` says all that `part` does. Argo adds and drops empty fields, and stores some numbers as text. */
function isContained(part: unknown, whole: unknown): boolean {
  if (Array.isArray(part)) {
    const items: unknown[] = Array.isArray(whole) ? whole : [];
    return part.every((item, index) =>
      isRecord(item)
        ? isContained(item, items[index]) ||
          items.some(other => isContained(item, other))
        : isContained(item, items[index]),
    );
  }
  if (isRecord(part))
    return Object.entries(part).every(
      ([name, value]) =>
        IGNORED_FIELDS.has(name) ||
        isContained(value, isRecord(whole) ? whole[name] : undefined),
    );
  if (part === undefined || part === null) return true;
  return whole === undefined ? !part : String(part) === String(whole);
}
