import type { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readBudget } from '../../../core/domain/pipeline/budget';
import { findPipelineManager } from '../../../core/domain/pipeline/findPipelineManager';
import {
  describeGovernors,
  isOnlyAuthor,
  mayEditPipeline,
  type PipelineEditor,
} from '../../../core/domain/pipeline/pipelineEditor';
import type { KubeObject } from '../../../core/kube/ClusterObjects';

/** What `changePipeline` would refuse, so that the form can say so before the user applies it. */
export function describeFormRestrictions(
  pipeline: Pick<KubeObject, 'metadata'>,
  editor: PipelineEditor,
): Pick<TemplateForm, 'locked' | 'lockedFields' | 'cappedFields' | 'refusal'> {
  // For a GitOps tool, the form only writes a manifest.
  if (
    findPipelineManager(pipeline) ||
    editor.mayGovern(pipeline.metadata.namespace)
  )
    return {};
  const governors = describeGovernors(editor, pipeline.metadata.namespace);
  if (!mayEditPipeline(pipeline, editor))
    return {
      locked: true,
      refusal: `Only members of its owner and ${governors} can change this pipeline`,
    };
  const { budget } = readBudget(pipeline);
  const mayChangeOwner =
    isOnlyAuthor(pipeline, editor) && budget.monthUsd === undefined;
  return {
    lockedFields: [
      'mode',
      'approvers',
      'requiredApprovals',
      ...(mayChangeOwner ? [] : ['owner']),
    ],
    cappedFields: Object.keys(budget),
    refusal: `Only ${governors} can change who approves, or raise the budget`,
  };
}
