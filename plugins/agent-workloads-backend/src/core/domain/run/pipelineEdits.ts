import { readQuantity } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../pipeline/connected/Connection';
import type {
  ArgoTemplate,
  ArgoWorkflowSpec,
  Workflow,
  WorkflowTemplate,
} from '../argo/types';
import { canonicalJson } from '../digest';
import { isRecord } from '../isRecord';
import { listRunParameters } from './runParameters';
import { listTemplateParameters } from '../pipeline/connected/templateParameters';
import type { ManagedPipeline } from '../pipeline/findPipelineManager';
import { listSettableNames } from '../pipeline/listSettableNames';
import {
  computeSharedFieldsDigest,
  IGNORED_FIELDS,
  SHARED_FIELDS_ANNOTATION,
} from '../pipeline/sharedFields';
import { omitStepTitle } from '../pipeline/stepTitle';
import type { TemplateLookup } from '../argo/templates/resolveTemplate';
import { withPodMetadata } from '../argo/templates/withPodMetadata';

/** One difference between today's templates and the copies that Argo stored for a run. */
export type PipelineEdit =
  /** To a container or script template. `source` is its WorkflowTemplate. */
  | { kind: 'step' | 'resources'; source: string; template: string }
  | { kind: 'ttl' | 'other' };

/** True if a new attempt would run other steps or fixed parameters. */
export function hasPipelineChanged(
  workflow: Workflow,
  lookup: TemplateLookup,
  connection?: Connection,
): boolean {
  return listPipelineEdits(workflow, lookup, connection).some(
    ({ kind }) => kind !== 'resources',
  );
}

/** Compares with the copies that Argo stored, so it works for runs that anybody started. */
export function listPipelineEdits(
  workflow: Workflow,
  lookup: TemplateLookup,
  connection?: Connection,
): PipelineEdit[] {
  const { spec, status, metadata } = workflow;
  const findEdited: TemplateLookup = (name, clusterScope) => {
    const found = lookup(name, clusterScope);
    return found && wasLastWrittenBefore(found, metadata.creationTimestamp)
      ? undefined
      : found;
  };
  const ref = spec.workflowTemplateRef;
  const own = ref && lookup(ref.name, ref.clusterScope === true);
  const pipeline =
    own &&
    (!wasLastWrittenBefore(own, metadata.creationTimestamp) ||
      hasOtherSharedFields(own, workflow))
      ? own
      : undefined;
  const referenced = Object.entries(status?.storedTemplates ?? {}).flatMap(
    ([key, stored]) => {
      // An inline template has a longer key, and is also part of its group.
      const [scope, name = '', step, inline] = key.split('/');
      const source = findEdited(name, scope === 'cluster');
      if (!source || source === own || inline) return [];
      const current = source.spec.templates?.find(each => each.name === step);
      return compareTemplates(
        name,
        withPodMetadata(stored, source),
        current && withPodMetadata(current, source),
      );
    },
  );
  return [
    ...(pipeline ? compareWithRun(pipeline, workflow, connection) : []),
    ...referenced,
  ];
}

/**
 * Such a template needs no comparison, which would take a field that Argo ignores for an edit. Minimal CRDs keep those
 * fields. Kubernetes records no time for a write that only removes a field.
 */
function wasLastWrittenBefore(
  { metadata }: ManagedPipeline,
  time: string,
): boolean {
  const { generation, creationTimestamp, managedFields = [] } = metadata;
  const writes =
    generation === 1
      ? [creationTimestamp]
      : managedFields.map(entry => entry.time);
  return writes.length > 0 && writes.every(at => at !== undefined && at < time);
}

/** Only a run that Backstage launched has their digest. */
function hasOtherSharedFields(
  pipeline: WorkflowTemplate,
  { metadata }: Workflow,
): boolean {
  const digest = metadata.annotations?.[SHARED_FIELDS_ANNOTATION];
  return Boolean(digest) && digest !== computeSharedFieldsDigest(pipeline);
}

function compareWithRun(
  pipeline: WorkflowTemplate,
  workflow: Workflow,
  connection: Connection | undefined,
): PipelineEdit[] {
  const stored = workflow.status?.storedWorkflowTemplateSpec;
  if (!stored) return [];
  const steps = new Map(stored.templates?.map(step => [step.name, step]));
  const values = new Map(
    listRunParameters(workflow)?.map(({ name, value }) => [name, value]),
  );
  const passed = workflow.spec.arguments?.parameters ?? [];
  const chosen = new Set([
    ...listSettableNames(pipeline, connection),
    ...passed.map(({ name }) => name),
  ]);
  const hasOtherValue = listTemplateParameters(pipeline).some(
    ({ name, default: value }) =>
      !chosen.has(name) && values.has(name) && values.get(name) !== value,
  );
  return [
    ...(pipeline.spec.templates ?? []).flatMap(step =>
      compareTemplates(pipeline.metadata.name, steps.get(step.name), step),
    ),
    ...compareSharedFields(pipeline, workflow, stored),
    ...(hasOtherValue ? [{ kind: 'other' } as const] : []),
  ];
}

function compareSharedFields(
  pipeline: WorkflowTemplate,
  workflow: Workflow,
  stored: ArgoWorkflowSpec,
): PipelineEdit[] {
  const { metadata, spec } = workflow;
  const {
    templates: _templates,
    arguments: _arguments,
    suspend: _suspend,
    ...fields
  } = pipeline.spec;
  // Argo merges the Workflow's own fields and its `workflowDefaults` into the copy.
  const edits = Object.entries(fields).flatMap(
    ([name, value]): PipelineEdit | [] =>
      spec[name] === undefined && !isContained(value, stored[name])
        ? { kind: name === 'ttlStrategy' ? 'ttl' : 'other' }
        : [],
  );
  if (!hasOtherSharedFields(pipeline, workflow)) return edits;
  const digest = metadata.annotations?.[SHARED_FIELDS_ANNOTATION];
  // The template's own TTL was a part of the stored one.
  const parts = Object.entries(stored.ttlStrategy ?? {}).reduce<object[]>(
    (all, [name, seconds]) =>
      all.flatMap(part => [part, { ...part, [name]: seconds }]),
    [{}],
  );
  const isOnlyTtl = [undefined, ...parts].some(
    ttlStrategy =>
      digest ===
      computeSharedFieldsDigest({
        ...pipeline,
        spec: { ...pipeline.spec, ttlStrategy },
      }),
  );
  return [...edits, { kind: isOnlyTtl ? 'ttl' : 'other' }];
}

function compareTemplates(
  source: string,
  stored: ArgoTemplate | undefined,
  current: ArgoTemplate | undefined,
): PipelineEdit[] {
  const versions = [stored, current];
  const [before, after] = versions.map(each => each && omitStepTitle(each));
  const { name: template = '' } = before ?? after ?? {};
  if (isContained(before, after) && isContained(after, before))
    return listResources(before) === listResources(after)
      ? []
      : [{ kind: 'resources', source, template }];
  return versions.every(each => !each || (each.container ?? each.script))
    ? [{ kind: 'step', source, template }]
    : [{ kind: 'other' }];
}

/** As numbers, because Argo rewrites quantities. */
function listResources(template: ArgoTemplate | undefined): string {
  const { requests, limits } = Object(
    (template?.container ?? template?.script)?.resources,
  );
  return canonicalJson(
    [requests, limits].map(amounts =>
      Object.fromEntries(
        Object.entries(amounts ?? {}).map(([name, amount]) => [
          name,
          readQuantity(String(amount)) ?? amount,
        ]),
      ),
    ),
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
