import { isBackendFieldManager } from '../fieldManagers';
import {
  findPipelineManager,
  isPartOfEnvironment,
  listPipelineManagers,
  type ManagedPipeline,
} from './findPipelineManager';

/** A user who may apply pipelines in a namespace. */
export interface PipelineEditor {
  /** Owns the applied fields, so that the API server protects them from others. */
  fieldManager: string;
  /** Whether they may change the gates and floors of pipelines in a namespace. */
  mayGovern(namespace: string): boolean;
  /** Whether they are the pipeline's owner, or a member of it. */
  isOwner?(pipeline: ManagedPipeline): boolean;
}

/** Whether the user may change an existing pipeline: as its author, a governor or a member of its owner. */
export function mayEditPipeline(
  pipeline: ManagedPipeline,
  editor: PipelineEditor,
): boolean {
  const managers = listPipelineManagers(pipeline);
  if (managers.length === 0 || managers.includes(editor.fieldManager))
    return true;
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
