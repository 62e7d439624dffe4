import {
  agentWorkloadReadPermission,
  type RequestResult,
  type StopRequest,
  type StopRunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { evaluateStopRequest } from '../../domain/workload/runAgain';
import { getStopIntent } from '../../domain/workload/stop';
import type { WorkloadRef } from '../permissions/resource';
import { type CallContext, assertPerson } from '../callers/CallerResolver';
import type { LiveWorkload } from '../read/LiveWorkloads';
import { CONTROL_PERMISSIONS } from './buildRunControls';
import type { ControlServices } from './services';
import {
  type ControlCaller,
  resolveCaller,
  readAuthorized,
} from './authorizeControl';
import { type StatusUpdate, updateStatus } from './updateStatus';

/**
 * Also stops the Workflow directly, so that an in-flight approval fails on its stale resource
 * version.
 */
export async function stopWorkload(
  context: CallContext<ControlServices>,
  ref: WorkloadRef,
  request: StopRunRequest,
): Promise<RequestResult> {
  const caller = await resolveCaller(context, 'stop');
  return updateStatus(
    () => readAuthorized(context, ref, caller),
    async found => prepareStop(context, found, caller, request),
  );
}

/**
 * Stops the workload of a request. `service` is set if that service made the request. A person must be its requester,
 * or have the permission to stop it. Returns who stopped it, or undefined if nobody did so in time.
 */
export async function withdrawWorkload(
  context: CallContext<ControlServices>,
  ref: WorkloadRef,
  service?: string,
): Promise<string | undefined> {
  const { callers, liveWorkloads } = context;
  const caller = await callers.resolve(context.credentials, {
    readable: agentWorkloadReadPermission,
    stop: CONTROL_PERMISSIONS.stop,
  });
  const by =
    service ??
    assertPerson(caller, 'Sign in to withdraw a request').userEntityRef;
  let stoppedBy: string | undefined;
  const { changed } = await updateStatus(
    () => liveWorkloads.readUncached(ref, caller),
    async found => {
      const { resource, stopRequest } = found;
      const isOwn = service !== undefined || resource.requester === by;
      if (!isOwn) caller.stop.assertAllowed(resource, 'withdraw this request');
      stoppedBy = stopRequest?.by;
      const request = { attempt: 1, strategy: 'Stop' } as const;
      return prepareStop(context, found, { by }, request);
    },
  );
  return changed ? by : stoppedBy;
}

function prepareStop(
  services: ControlServices,
  found: LiveWorkload,
  caller: Pick<ControlCaller, 'by'>,
  { attempt: expectedAttempt, strategy }: StopRunRequest,
): StatusUpdate {
  const { stored, requests } = found;
  const answer = evaluateStopRequest(stored, requests, {
    expectedAttempt,
    strategy,
    stop: getStopIntent(stored, expectedAttempt, found.stopRequest),
  });
  const stopRequest = buildStopRequest(services, found, caller, {
    attempt: expectedAttempt,
    strategy,
  });
  return {
    answer,
    status: { ...stored.status, stopRequest },
    message: `Attempt ${expectedAttempt} ends in a moment`,
    end: stopRequest,
    isStop: true,
  };
}

export function buildStopRequest(
  services: ControlServices,
  { seals }: LiveWorkload,
  { by }: Pick<ControlCaller, 'by'>,
  stop: StopRunRequest,
): StopRequest {
  const at = services.clock.now().toISOString();
  return seals.sealStopRequest({ ...stop, by, at });
}
