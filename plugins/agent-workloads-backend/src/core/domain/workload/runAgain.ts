import {
  isFinalPhase,
  REQUEST_PARAMETERS,
  type AgentWorkload,
  type RunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getCurrentAttempt, getOriginalAttempt } from '../run/attempts';
import { applyRunChanges, type RunSpec } from './spec';
import type { StopIntent } from './stop';
import { isExternalRun } from './externalRun';
import { type RunKind } from '../run/runKind';

/** The outcome of a user's request to start or stop an attempt. */
export type AttemptRequestOutcome =
  | {
      kind: 'record';
      attempt: number;
      /** True if the current attempt must end first. */
      endsCurrent?: true;
    }
  /** Nothing is left to do: it happened already, or somebody else was first. */
  | { kind: 'settled'; attempt: number; message: string }
  /** A person must do something else first. */
  | { kind: 'refused'; message: string };

/** Limit of the CRD's schema. */
const MAX_ATTEMPTS = 1001;

/** Who asked for an attempt, for messages. After "Send back", it was not the requester. */
export function describeRunRequester({
  round,
  by,
}: Pick<RunRequest, 'round' | 'by'>) {
  return round ? 'approvers' : by;
}

/** What the next attempt runs if nobody changes it: the resource's spec, with the changes of the last attempt. */
export function getNextAttemptSpec(
  { spec, status }: Pick<AgentWorkload, 'spec' | 'status'>,
  requests: readonly RunRequest[],
): RunSpec {
  const { attempt: _attempt, shutdown: _shutdown, ...rest } = spec;
  const last = requests.find(
    ({ attempt }) => status && attempt === getOriginalAttempt(status),
  );
  return applyRunChanges(rest, last?.changes);
}

/** Evaluates a request for the next attempt, from a user who last saw `seenAttempt`. */
export function evaluateRunAgain(
  workload: AgentWorkload,
  requests: readonly RunRequest[],
  seenAttempt: number,
  retry?: Pick<RunRequest, 'attempt' | 'by'>,
): AttemptRequestOutcome {
  const { metadata, spec, status = {} } = workload;
  const asked = retry ? [retry, ...requests] : requests;
  const last = status.attempt ?? 1;
  if (metadata.deletionTimestamp)
    return refuseRequest('The run is being deleted');
  if (isExternalRun(workload))
    return refuseRequest(
      'This run started outside Backstage. Retry or resubmit it in Argo',
    );
  if (spec.shutdown)
    return refuseRequest(
      `spec.shutdown of the resource is ${spec.shutdown}, so nothing starts. Remove spec.shutdown there, with kubectl or in Git`,
    );
  if (spec.orchestration.parameters?.[REQUEST_PARAMETERS.digest])
    return refuseRequest(
      "A request can't run again, because its client isn't waiting for a second answer. Send a new request",
    );
  const newest = Math.max(
    last,
    spec.attempt ?? 1,
    ...asked.map(({ attempt }) => attempt),
  );
  if (newest > seenAttempt) {
    const request = asked.find(({ attempt }) => attempt === newest);
    const who =
      (request && describeRunRequester(request)) ??
      'spec.attempt of the resource';
    const message = `No further attempt was started: ${who} has already asked for attempt ${newest}`;
    return { kind: 'settled', attempt: newest, message };
  }
  if (newest < seenAttempt)
    return refuseRequest(`There is no attempt ${seenAttempt}`);
  const isOver = isFinalPhase(status.phase) || isBlocked(workload);
  if (!isOver && !hasOnlyUnapprovableGates(workload))
    return refuseRequest(
      `Attempt ${last} has not ended. Stop it first, or wait until it ends`,
    );
  // The next attempt would silently go back to the values of the launch.
  const isEdit = ({ attempt, changes }: RunRequest) =>
    attempt === getOriginalAttempt(status) && changes;
  if (status.runRequests?.some(isEdit) && !requests.some(isEdit))
    return refuseRequest(
      `The edits for attempt ${last} were changed outside Backstage, or their integrity key was removed, so they can't be repeated. Launch a new run, and check its values`,
    );
  return newest < MAX_ATTEMPTS
    ? {
        kind: 'record',
        attempt: newest + 1,
        ...(!isOver && { endsCurrent: true }),
      }
    : refuseRequest(
        `A run has at most ${MAX_ATTEMPTS} attempts. Launch a new one`,
      );
}

/** Evaluates a request to retry `seenAttempt`, as far as the workload tells. */
export function evaluateRetry(
  {
    stored,
    requests,
    kind,
    retry,
  }: {
    stored: AgentWorkload;
    requests: readonly RunRequest[];
    kind: RunKind;
    retry?: Pick<RunRequest, 'attempt' | 'by'>;
  },
  seenAttempt: number,
): AttemptRequestOutcome {
  const answer = evaluateRunAgain(stored, requests, seenAttempt, retry);
  if (answer.kind !== 'settled' && !kind.usesConnection)
    return refuseRequest(
      "A run in an environment can't be retried from its failed step. Run it again, which passes on its finished work",
    );
  return answer.kind === 'record' && stored.status?.phase !== 'Failed'
    ? refuseRequest('Only a failed run can be retried')
    : answer;
}

/** Why a run whose Workflow isn't in the cluster can't be retried. */
export function describeMissingWorkflow({ status }: AgentWorkload): string {
  return status?.argoWorkflow
    ? "The run's Workflow has been deleted, so its failed steps can't be retried"
    : 'The run never started, so it has no steps to retry';
}

/** Evaluates a request to stop `seenAttempt`. `stop` is the stop that is already in effect, if any. */
export function evaluateStopRequest(
  workload: AgentWorkload,
  requests: readonly RunRequest[],
  {
    expectedAttempt: seenAttempt,
    strategy,
    stop,
  }: {
    expectedAttempt: number;
    strategy: StopIntent['strategy'];
    stop: StopIntent | undefined;
  },
): AttemptRequestOutcome {
  const attempt = getCurrentAttempt(
    workload,
    requests.map(request => request.attempt),
  );
  const settled = (message: string): AttemptRequestOutcome => ({
    kind: 'settled',
    attempt,
    message,
  });
  if (attempt < seenAttempt)
    return refuseRequest(`There is no attempt ${seenAttempt}`);
  if (attempt > seenAttempt)
    return settled(
      `Attempt ${seenAttempt} had already ended. Attempt ${attempt} has begun, and it was not stopped`,
    );
  if (isFinalPhase(workload.status?.phase))
    return settled(`Attempt ${seenAttempt} had already ended`);
  // The removal of an environment lets exit handlers run, which Terminate cuts short.
  if (workload.metadata.deletionTimestamp && strategy === 'Stop')
    return settled('The run is being deleted, which ends it');
  if (stop && (stop.strategy === 'Terminate' || strategy === 'Stop'))
    return settled(
      `Attempt ${seenAttempt} is already stopping, because ${
        stop.by ?? 'spec.shutdown of the resource'
      } asked for it`,
    );
  return { kind: 'record', attempt };
}

/** True if the attempt can't start until a person changes something. */
function isBlocked({ status = {} }: AgentWorkload): boolean {
  return (
    status.argoWorkflow === undefined &&
    (status.conditions ?? []).some(
      ({ type, status: conditionStatus }) =>
        type === 'Accepted' && conditionStatus === 'False',
    )
  );
}

/** True if the attempt only waits at gates that nobody can approve, e.g. because its proposal is not readable. */
function hasOnlyUnapprovableGates({ status = {} }: AgentWorkload): boolean {
  const waiting = (status.gates ?? []).filter(
    ({ state }) => state === 'Waiting',
  );
  return (
    waiting.length > 0 &&
    waiting.every(({ problem, evidenceChanged }) => problem ?? evidenceChanged)
  );
}

function refuseRequest(message: string): AttemptRequestOutcome {
  return { kind: 'refused', message };
}
