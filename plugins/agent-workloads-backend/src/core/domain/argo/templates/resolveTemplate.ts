import type { WorkflowTemplate } from '../types';

/** Finds another WorkflowTemplate that a task refers to. */
export type TemplateLookup = (
  name: string,
  clusterScope: boolean,
) => WorkflowTemplate | undefined;
