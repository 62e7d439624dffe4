import { isRecord } from './isRecord';

/** The names of the parameters that the backend sets on the workload of an approval request. @public */
export const REQUEST_PARAMETERS = {
  /** The digest of the stored request. */
  digest: 'portal_request',
  /** The ID of the scaffolder task that waits for the decision. */
  task: 'portal_task',
} as const;

/** True for the ids that `POST /approvals` gives to requests and their workloads. @public */
export function isRequestId(name: string): boolean {
  return /^approval-[0-9a-f]{16}$/.test(name);
}

/**
 * Joins an approval request that a client has split across the parameters `request_01` to `request_12`. Returns
 * undefined if `request_01` isn't set.
 * @public
 */
export function requestInParts(
  parameters: Readonly<Record<string, string>> = {},
): string | undefined {
  if (parameters.request_01 === undefined) return undefined;
  return Object.keys(parameters)
    .filter(name => /^request_\d\d$/.test(name))
    .sort()
    .map(name => parameters[name])
    .join('');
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
