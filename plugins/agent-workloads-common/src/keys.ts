/**
 * Where the artifacts of an attempt are stored. Namespace and workload uid are part of each key, so equal job ids
 * never collide.
 * @public
 */
export interface RunScope {
  /** The start of every S3 key, without a trailing slash, such as {@link DEFAULT_PREFIX}. */
  prefix: string;
  /** The Kubernetes namespace of the workload. */
  namespace: string;
  /** The workload's `metadata.uid`, so that a recreated workload with the same name gets other keys. */
  workloadUid: string;
  /** The ID that all attempts share: the workload's `spec.jobId`, or its name if that is unset. */
  jobId: string;
}

/** The S3 key prefix for workloads that don't set one. @public */
export const DEFAULT_PREFIX = 'runs';

/** Returns the S3 key prefix that all attempts of a job share, with a trailing slash. @public */
export function jobPrefix(scope: RunScope): string {
  return `${scope.prefix}/${scope.namespace}/${scope.workloadUid}/${scope.jobId}/`;
}

/** Returns the S3 key prefix of one Workflow's artifacts, with a trailing slash. @public */
export function runPrefix(scope: RunScope, workflowUid: string): string {
  return `${jobPrefix(scope)}${workflowUid}/`;
}

/** Returns the S3 key prefix of crawled pages, which are kept across attempts, with a trailing slash. @public */
export function pagesPrefix(scope: RunScope): string {
  return `${jobPrefix(scope)}pages/`;
}
