import {
  isFinalPhase,
  type AgentWorkloadStatus,
  type RunRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { computeDigest } from '../digest';
import type { ObservedWorkload } from './observed';
import { evaluateRunAgain } from './runAgain';
import { computeSpecDigest } from './spec';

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

/** Asks for the next attempt when a run has ended that approvers sent back. The requester stays the same. */
export function requestNextRound(
  o: ObservedWorkload,
  { phase, runRequests }: AgentWorkloadStatus,
): RunRequest[] | undefined {
  const [sentBack] = o.gates
    .filter(({ resolution }) => resolution?.sentBack)
    .sort((a, b) => `${a.resolution?.at}`.localeCompare(`${b.resolution?.at}`));
  // Whoever stops a run wants no other one.
  if (!sentBack?.resolution || o.stop || !isFinalPhase(phase))
    return runRequests;
  const { requests } = o;
  const round = getNextRound(requests, o.attempt);
  const status = { ...o.workload.status, attempt: o.attempt, phase };
  const answer = evaluateRunAgain(
    { ...o.workload, status },
    requests,
    o.attempt,
  );
  if (answer.kind !== 'record' || round > MAX_SEND_BACK_ROUNDS)
    return runRequests;
  const { comment, at } = sentBack.resolution;
  const { requester } = o.terms;
  const last = requests.find(({ attempt }) => attempt === o.attempt);
  const asked = {
    attempt: answer.attempt,
    round,
    ...(comment && { feedback: comment }),
    ...(last?.changes && { changes: last.changes }),
    // Nobody asked for what other people changed in the spec since the run started.
    specDigest: computeSpecDigest(o.spec),
    ...(requester && { by: requester }),
    at,
  };
  const id = computeDigest(asked).slice(-32);
  return [
    ...requests.filter(({ attempt }) => attempt === o.attempt),
    o.seals.sealRunRequest({ id, ...asked }),
  ];
}
