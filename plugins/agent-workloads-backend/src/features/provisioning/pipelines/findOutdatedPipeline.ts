import {
  ANNOTATIONS,
  buildPlatformFields,
  completePlatformValues,
  fillPlaceholders,
  type OutdatedReason,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkflowTemplate } from '../../../core/domain/argo/types';
import { canonicalJson } from '../../../core/domain/digest';
import type { CatalogTemplates } from '../CatalogTemplates';
import { formatValue } from '../environments/formatValue';
import type { SharedValues } from '../environments/separatePlatformValues';
import { splitPipelineSpec } from './buildPipelineForm';
import { readPlatformFields } from './omitPlatformFields';
import { getPipelineTemplate, readTemplateRecord } from './templateRecord';

type PlatformFields = {
  labels: Record<string, unknown>;
  spec: Record<string, unknown>;
};

/** The cache replaces a template when it changes, and the config changes only with a restart. */
const known = new WeakMap<WorkflowTemplate, OutdatedReason[] | undefined>();

/** The labels and spec fields that the platform gives a pipeline today. Undefined if its config is invalid. */
export function buildCurrentFields(
  { metadata }: WorkflowTemplate,
  shared: SharedValues,
): PlatformFields | undefined {
  const completed = completePlatformValues(shared);
  if ('problems' in completed) return undefined;
  const { values } = completed;
  const owner = metadata.annotations?.[ANNOTATIONS.owner];
  return buildPlatformFields({
    ...values,
    ...fillPlaceholders(values, { namespace: metadata.namespace, owner }),
  });
}

/** The fields under the names of the platform's values. The pods' labels are the pipeline's too. */
function toNamedValues({
  labels,
  spec: { podMetadata, ...spec },
}: PlatformFields): Record<string, unknown> {
  const { annotations } = (podMetadata ?? {}) as { annotations?: unknown };
  return { ...spec, labels, annotations };
}

/** Undefined if no software template wrote the pipeline, or no update can work. */
function listChangedValues(
  template: WorkflowTemplate,
  shared: SharedValues,
): OutdatedReason[] | undefined {
  const recorded = readPlatformFields(template);
  // Without a record, only its content shows that the template wrote it.
  if (!readTemplateRecord(template)) {
    const steps = (template.spec.templates ?? []).map(({ name }) => name);
    if (!steps.includes('propose') || !steps.includes('act')) return undefined;
    if (!recorded && splitPipelineSpec(template).others.length > 0)
      return undefined;
  }
  const current = buildCurrentFields(template, shared);
  // Setup reports an invalid config, and no update would work with it.
  if (!current) return undefined;
  const [before = {}, after = {}] = [
    recorded ?? { labels: {}, spec: {} },
    current,
  ].map(toNamedValues);
  return Object.keys({ ...before, ...after })
    .filter(
      name => canonicalJson([before[name]]) !== canonicalJson([after[name]]),
    )
    .map(name => ({
      type: 'value' as const,
      name,
      before: formatValue(before[name]),
      after: formatValue(after[name]),
    }));
}

function compareTemplate(
  pipeline: WorkflowTemplate,
  templates: CatalogTemplates,
): OutdatedReason[] {
  if (templates.isUnavailable) return [{ type: 'template', unchecked: true }];
  const name = getPipelineTemplate(pipeline);
  const record = readTemplateRecord(pipeline);
  const found = templates.find(name, 'agent-workload:pipeline:values');
  if (record && !found) return [{ type: 'template', name }];
  const isCurrent = record && record.version === found?.version;
  return isCurrent ? [] : [{ type: 'template' }];
}

/** Why a generated pipeline differs from what its software template would write today. Empty for other pipelines. */
export function findOutdatedPipeline(
  pipeline: WorkflowTemplate,
  shared: SharedValues,
  templates: CatalogTemplates,
): OutdatedReason[] {
  if (!known.has(pipeline))
    known.set(pipeline, listChangedValues(pipeline, shared));
  const values = known.get(pipeline);
  return values ? [...compareTemplate(pipeline, templates), ...values] : [];
}
