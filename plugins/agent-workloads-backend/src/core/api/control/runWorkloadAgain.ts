import { NotFoundError } from '@backstage/errors';
import type {
  RequestResult,
  RunAgainRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { evaluateRunAgain } from '../../domain/workload/runAgain';
import type { WorkloadRef } from '../permissions/resource';
import type { LiveWorkload } from '../read/LiveWorkloads';
import type { CallContext } from '../callers/CallerResolver';
import type { ControlServices } from './services';
import { getOriginalAttempt } from '../../domain/run/attempts';
import {
  type ControlCaller,
  resolveCaller,
  readAuthorized,
  readArchivedOrRethrow,
  assertPermitted,
} from './authorizeControl';
import { updateStatus } from './updateStatus';
import { buildStopRequest } from './stopWorkload';
import { buildRunRequest } from './buildRunRequest';

export async function runWorkloadAgain(
  context: CallContext<ControlServices>,
  ref: WorkloadRef,
  request: RunAgainRequest,
): Promise<RequestResult> {
  const caller = await resolveCaller(context, 'runAgain');
  const read = () => readForNextAttempt(context, ref, caller);
  return updateStatus(read, async found => {
    const { stored, requests } = found;
    const answer = evaluateRunAgain(
      stored,
      requests,
      request.attempt,
      found.retry,
    );
    const status = { ...stored.status };
    if (answer.kind !== 'record')
      return { answer, status, message: answer.message };
    assertPermitted(found, caller, answer);
    const { next, notes } = await buildRunRequest(context, found, request, {
      by: caller.by,
      attempt: answer.attempt,
    });
    const message = ['The next attempt starts in a moment', ...notes].join(
      '. ',
    );
    const current = requests.filter(
      item => item.attempt === getOriginalAttempt(status),
    );
    status.runRequests = [...current, next];
    if (!answer.endsCurrent) return { answer, status, message };
    status.stopRequest = buildStopRequest(context, found, caller, {
      attempt: request.attempt,
      strategy: 'Stop',
    });
    return { answer, status, message, end: status.stopRequest };
  });
}

/** Returns a function that reads the workload from the cluster, if the caller may run it again. */
export async function authorizeRunAgain(
  context: CallContext<ControlServices>,
  ref: WorkloadRef,
): Promise<{ by: string; read(): Promise<LiveWorkload> }> {
  const caller = await resolveCaller(context, 'runAgain');
  return {
    by: caller.by,
    read: () => readForNextAttempt(context, ref, caller),
  };
}

function readForNextAttempt(
  context: CallContext<ControlServices>,
  ref: WorkloadRef,
  caller: ControlCaller,
): Promise<LiveWorkload> {
  return readAuthorized(context, ref, caller).catch(async error => {
    const { spec } = await readArchivedOrRethrow(context, ref, caller, error);
    const advice = spec.orchestration.workflowRef
      ? 'Submit it again in Argo'
      : 'Select "Edit and run again" on its page, which launches a new run';
    throw new NotFoundError(
      `The run ${ref.name} is only in History, so it can't have another attempt. ${advice}`,
    );
  });
}
