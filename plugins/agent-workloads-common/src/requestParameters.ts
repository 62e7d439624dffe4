import { isRecord } from './isRecord';

/**
 * The names of the pipeline parameters that link a workload to the approval request for which the backend created it:
 * one holds the request's digest, and one the ID of the scaffolder task that waits for the decision.
 * @public
 */
export const REQUEST_PARAMETERS = {
  /** The digest of the stored request. */
  digest: 'portal_request',
  /** The ID of the scaffolder task that waits for the decision. */
  task: 'portal_task',
} as const;

/**
 * Returns true if a name has the form of an approval request's ID, such as `approval-0123456789abcdef`.
 * `POST /approvals` also uses that ID as the name of the workload that it creates.
 * @public
 */
export function isRequestId(name: string): boolean {
  return /^approval-[0-9a-f]{16}$/.test(name);
}

/**
 * Reassembles the JSON of an approval request from a workload's parameters `request_01` to `request_12`, each of
 * which holds a part of the text. Returns undefined if none is set.
 * @public
 */
export function requestInParts(
  parameters: Readonly<Record<string, string>> = {},
): string | undefined {
  const parts = Object.keys(parameters)
    .filter(name => /^request_\d\d$/.test(name))
    .sort()
    .map(name => parameters[name]);
  return parts.length > 0 ? parts.join('') : undefined;
}

/** Returns the path of a scaffolder task's page. The ID is URL-encoded. @public */
export function taskPath(task: string): string {
  return `/create/tasks/${encodeURIComponent(task)}`;
}

/**
 * Returns the ID of the scaffolder task that waits for a workload's approval, given the workload's parameters.
 * Undefined if there is none.
 * @public
 */
export function waitingTaskOf(
  parameters: Readonly<Record<string, string>> = {},
): string | undefined {
  const task = parameters[REQUEST_PARAMETERS.task] ?? taskInParts(parameters);
  return typeof task === 'string' && /^[-\w]+$/.test(task) ? task : undefined;
}

function taskInParts(parameters: Readonly<Record<string, string>>): unknown {
  try {
    const request: unknown = JSON.parse(requestInParts(parameters) ?? '{}');
    return isRecord(request) ? request.task : undefined;
  } catch {
    // The gate says that nobody can read the request.
    return undefined;
  }
}
