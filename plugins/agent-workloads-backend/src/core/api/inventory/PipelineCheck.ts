import type { WorkflowTemplate } from '../../domain/argo/types';
import type { ClusterStore } from '../../kube/ClusterStore';

/** Finds warnings about a pipeline in an environment. They never block anything. */
export interface PipelineCheck {
  /** The rule's name in lint results. */
  rule: string;
  /** True if the dry run of a launch shows the warnings too. */
  appliesToLaunch: boolean;
  check(
    pipeline: WorkflowTemplate,
    namespace: string,
    store: ClusterStore,
  ): string[] | Promise<string[]>;
}
