import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { normalizeTemplateRef } from '../../../core/domain/actions/templateRef';
import type { WorkflowTemplate } from '../../../core/domain/argo/types';
import { splitCommaList } from '../../../core/domain/text';

/** What the task that wrote a pipeline has recorded. Pipelines from 0.7.0 or earlier have no record. */
export function readTemplateRecord({
  metadata: { annotations = {} },
}: WorkflowTemplate):
  { template: string; version: string; digests: string[] } | undefined {
  const template = normalizeTemplateRef(annotations[ANNOTATIONS.template]);
  const digests = splitCommaList(annotations[ANNOTATIONS.templateDigests]);
  const version = annotations[ANNOTATIONS.templateVersion] ?? '';
  return template && digests.length > 0
    ? { template, version, digests }
    : undefined;
}

/** The software template that updates a pipeline. */
export const getPipelineTemplate = (pipeline: WorkflowTemplate): string =>
  readTemplateRecord(pipeline)?.template ?? 'template:default/new-pipeline';
