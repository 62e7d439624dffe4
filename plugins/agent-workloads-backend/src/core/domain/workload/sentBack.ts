import {
  isFinalPhase,
  type AgentWorkloadStatus,
  type RunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../digest';
import type { ObservedWorkload } from './observed';
import { evaluateRunAgain } from './runAgain';
import { computeSpecDigest } from './spec';
import { getResolution } from '../gate/gateStates';

/** How often approvers can send a workload back in a row. Limit of the CRD's schema. */
export const MAX_SEND_BACK_ROUNDS = 5;

/** The number of the round that follows if an attempt is sent back. */
export function getNextRound(
  requests: readonly RunRequest[],
  attempt: number | undefined,
): number {
  const current = requests.find(request => request.attempt === attempt);
  return (current?.round ?? 0) + 1;
}

/** Requests the next attempt once a run that approvers sent back has ended. The requester stays the same. */
export function requestNextRound(
  observed: ObservedWorkload,
  { phase, runRequests }: AgentWorkloadStatus,
): RunRequest[] | undefined {
  const [sentBack] = observed.gates
    .flatMap(gate => getResolution(gate) ?? [])
    .filter(resolution => resolution.sentBack)
    .sort((a, b) => a.at.localeCompare(b.at));
  // A stopped run gets no further round.
  if (!sentBack || observed.stop || !isFinalPhase(phase)) return runRequests;
  const { requests } = observed;
  const round = getNextRound(requests, observed.attempt);
  const status = {
    ...observed.workload.status,
    attempt: observed.attempt,
    phase,
  };
  const outcome = evaluateRunAgain(
    { ...observed.workload, status },
    requests,
    observed.attempt,
  );
  if (outcome.kind !== 'record' || round > MAX_SEND_BACK_ROUNDS)
    return runRequests;
  const { comment, at } = sentBack;
  const { requester } = observed.terms;
  const last = requests.find(({ attempt }) => attempt === observed.attempt);
  const runRequest = {
    attempt: outcome.attempt,
    round,
    ...(comment && { feedback: comment }),
    ...(last?.changes && { changes: last.changes }),
    // The request does not cover spec changes that others made after the run started.
    specDigest: computeSpecDigest(observed.spec),
    ...(requester && { by: requester }),
    at,
  };
  const id = computeDigest(runRequest).slice(-32);
  return [
    ...requests.filter(({ attempt }) => attempt === observed.attempt),
    observed.seals.sealRunRequest({ id, ...runRequest }),
  ];
}
