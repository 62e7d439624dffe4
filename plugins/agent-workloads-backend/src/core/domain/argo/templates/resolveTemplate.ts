import type { WorkflowTemplate } from '../../run/argo';

/** Finds another WorkflowTemplate that a task refers to. */
export type TemplateLookup = (
  name: string,
  clusterScope: boolean,
) => WorkflowTemplate | undefined;
