import { isFinalPhase } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotAllowedError } from '@backstage/errors';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import type { OpenRequest } from '../../core/storage/RequestStore';
import type { RequestServices } from './services';

/** Longer than a call to the cluster can take. */
const CREATE_TIMEOUT_MS = 2 * 60_000;

/** True if the call that stored this request has ended without recording a workload. */
export function isAbandoned(
  { workloadUid, createdAt }: OpenRequest,
  now: Date,
): boolean {
  const age = now.getTime() - Date.parse(createdAt);
  return workloadUid === undefined && age > CREATE_TIMEOUT_MS;
}

/**
 * Throws if the request `id` would exceed the caller's limit. `RequestStore.add` counts again, under a lock. Only a
 * caller at the limit makes the backend look at their workloads, and a decided request is closed once. So the work per
 * call does not grow with the number of past requests.
 */
export async function assertBelowLimit(
  services: RequestServices,
  {
    id,
    caller,
  }: {
    id: string;
    caller: string;
  },
): Promise<void> {
  const { requests } = services.execution;
  const { maxOpenRequests: max } = services.approvalsConfig;
  if (max === undefined) return;
  // More than `max` are stored as open if the limit was off or higher before.
  for (;;) {
    const stored = await requests.listOpen(caller, 2 * max);
    if (stored.length < max || stored.some(other => other.id === id)) return;
    let open = 0;
    for (const request of stored) {
      if (await isOpen(services, request)) open += 1;
      else await requests.close(request.id);
    }
    if (open >= max) throw limitError(caller, max);
  }
}

/** Backstage has no error class for 429, and its MCP server shows only the messages of its own classes. */
function limitError(caller: string, max: number): Error {
  const error = new NotAllowedError(
    `Too many open requests: ${caller} has reached the limit of ${max} (agentWorkloads.approvals.maxOpenRequests). Wait for a decision, or withdraw a request`,
  );
  return Object.assign(error, { statusCode: 429 });
}

async function isOpen(
  services: RequestServices,
  request: OpenRequest,
): Promise<boolean> {
  const { liveWorkloads, clock } = services;
  const { cluster, namespace, id: name, workloadUid: uid } = request;
  if (!liveWorkloads.hasCluster(cluster)) return false;
  if (uid === undefined && !isAbandoned(request, clock.now())) return true;
  const ref = { cluster, namespace, name, uid };
  try {
    const found = await liveWorkloads.read(ref);
    if (!found) {
      liveWorkloads.assertMissing(ref);
      return false;
    }
    const { status, stopping, stored } = found;
    const isDecided = status.gates?.some(
      ({ state, resolution }) => resolution || state !== 'Waiting',
    );
    return !(
      isDecided ||
      stopping ||
      isFinalPhase(status.phase) ||
      stored.metadata.deletionTimestamp
    );
  } catch (error) {
    // While its cluster is unavailable, a request counts as open.
    if (hasErrorName(error, 'ServiceUnavailableError')) return true;
    throw error;
  }
}
