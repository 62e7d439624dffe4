import type { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  findPipelineManager,
  type KubeObject,
  listPipelineManagers,
  mayEditPipeline,
  type PipelineEditor,
  readBudget,
} from '../../core';

/** What `changePipeline` would refuse, so that the form can say so before the user applies it. */
export function describeFormRestrictions(
  pipeline: Pick<KubeObject, 'metadata'>,
  editor: PipelineEditor,
): Pick<TemplateForm, 'locked' | 'lockedFields' | 'cappedFields'> {
  // For a GitOps tool, the form only writes a manifest.
  if (
    findPipelineManager(pipeline) ||
    editor.mayGovern(pipeline.metadata.namespace)
  )
    return {};
  if (!mayEditPipeline(pipeline, editor)) return { locked: true };
  const { budget } = readBudget(pipeline);
  const isOnlyAuthor = listPipelineManagers(pipeline).every(
    manager => manager === editor.fieldManager,
  );
  const mayChangeOwner = isOnlyAuthor && budget.monthUsd === undefined;
  return {
    lockedFields: [
      'mode',
      'approvers',
      'requiredApprovals',
      ...(mayChangeOwner ? [] : ['owner']),
    ],
    cappedFields: Object.keys(budget),
  };
}
