/** A problem of a workload. `code` becomes the reason of a condition, and `field` says where to look. */
export interface Problem {
  code: string;
  field: string;
  message: string;
}

/** A problem of a pipeline, and the field that has it. */
export interface PipelineProblem extends Pick<Problem, 'code' | 'message'> {
  /** Stable name of the rule. */
  rule: string;
  /** Field of the pipeline. If another WorkflowTemplate has the problem: the reference that leads there. */
  path: string;
}
