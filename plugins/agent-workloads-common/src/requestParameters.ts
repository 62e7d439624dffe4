import { isRecord } from './isRecord';

/** Parameters of a workload that asks for an approval. @public */
export const REQUEST_PARAMETERS = {
  /** Digest of the request that the portal has stored. */
  digest: 'portal_request',
  /** Id of the task of a template that waits for the answer. */
  task: 'portal_task',
} as const;

/** True for the ids that `POST /approvals` gives to requests and their workloads. @public */
export function isRequestId(name: string): boolean {
  return /^approval-[0-9a-f]{16}$/.test(name);
}

/** The request that a program has cut into the parameters `request_01` to `request_12`. Undefined if it has not. @public */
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

/** The page of a template's task. It is a page of the portal, whatever the id is. @public */
export function taskPath(task: string): string {
  return `/create/tasks/${encodeURIComponent(task)}`;
}

/** The task of the template that waits for the answer of a workload. Undefined if none does. @public */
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
