import { isBackendFieldManager } from '../fieldManagers';
import {
  findPipelineManager,
  isPartOfEnvironment,
  listPipelineManagers,
  type ManagedPipeline,
} from './findPipelineManager';
import { isHandedOver } from './handover';

/** A user who may apply pipelines in a namespace. */
export interface PipelineEditor {
  /** Owns the applied fields, so that the API server protects them from others. */
  fieldManager: string;
  /** Whether they may change the gates and floors of pipelines in a namespace. */
  mayGovern(namespace: string): boolean;
  /** Who may, if they don't. */
  getGovernors?(namespace: string): string;
  /** Whether they are the pipeline's owner, or a member of it. */
  isOwner?(pipeline: ManagedPipeline): boolean;
}

/** Whom to ask for a change that only a governor may make. */
export function describeGovernors(
  editor: PipelineEditor,
  namespace: string,
): string {
  return editor.getGovernors?.(namespace) ?? 'administrators';
}

/** Whether the user applied the pipeline, or nobody did. A handover ends that. */
export function isPipelineAuthor(
  pipeline: ManagedPipeline,
  { fieldManager }: PipelineEditor,
): boolean {
  const managers = listPipelineManagers(pipeline);
  return (
    (managers.length === 0 || managers.includes(fieldManager)) &&
    !isHandedOver(pipeline)
  );
}

/** Whether the user is the pipeline's author, and no other person has applied it. */
export function isOnlyAuthor(
  pipeline: ManagedPipeline,
  editor: PipelineEditor,
): boolean {
  return (
    isPipelineAuthor(pipeline, editor) &&
    listEditableManagers(pipeline, editor).length <= 1
  );
}

/** Whether the user may change an existing pipeline: as its author, a governor or a member of its owner. */
export function mayEditPipeline(
  pipeline: ManagedPipeline,
  editor: PipelineEditor,
): boolean {
  if (isPipelineAuthor(pipeline, editor)) return true;
  if (editor.mayGovern(pipeline.metadata.namespace)) return true;
  return !isPartOfEnvironment(pipeline) && editor.isOwner?.(pipeline) === true;
}

/**
 * The authors whose fields the user may overwrite. There are none in a pipeline that a GitOps tool manages, or that the
 * user may not change.
 */
export function listEditableManagers(
  pipeline: ManagedPipeline,
  editor: PipelineEditor,
): string[] {
  return mayEditPipeline(pipeline, editor) && !findPipelineManager(pipeline)
    ? listPipelineManagers(pipeline).filter(isBackendFieldManager)
    : [];
}
