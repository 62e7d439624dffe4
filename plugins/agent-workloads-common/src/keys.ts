/**
 * The values that make up the S3 key prefix of a workload's artifacts. Pass it to {@link jobPrefix} or
 * {@link runPrefix}. It includes the namespace and the workload's UID, so workloads with the same job ID never share
 * keys.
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

/**
 * The first segment of the S3 keys of a workload's artifacts, `runs`, unless the workload sets its own prefix.
 * @public
 */
export const DEFAULT_PREFIX = 'runs';

/**
 * Returns the S3 key prefix under which all runs of a workload store their artifacts:
 * `<prefix>/<namespace>/<workloadUid>/<jobId>/`.
 * @public
 */
export function jobPrefix(scope: RunScope): string {
  return `${scope.prefix}/${scope.namespace}/${scope.workloadUid}/${scope.jobId}/`;
}

/** Returns the S3 key prefix of one Workflow's artifacts, with a trailing slash. @public */
export function runPrefix(scope: RunScope, workflowUid: string): string {
  return `${jobPrefix(scope)}${workflowUid}/`;
}

/**
 * Returns the S3 key prefix, with a trailing slash, under which a workload stores the web pages that its agent has
 * crawled. All runs of the workload share it.
 * @public
 */
export function pagesPrefix(scope: RunScope): string {
  return `${jobPrefix(scope)}pages/`;
}
