import {
  ANNOTATIONS,
  type AgentWorkloadSpec,
  type AgentWorkloadStatus,
  type GateTerms,
  type ObjectMeta,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getCurrentApprovers } from '../gate/deadlines';
import { isUserOrGroup } from '../pipeline/connected/launchers';
import { getRequestKey } from '../run/requestKey';
import type { RunKind } from '../run/runKind';

// The facts about a run that decide who may read it, besides its namespace, its owner and its requester.

/** The runs that not everybody may see. Those of connected namespaces have no such kind. */
export type PrivateKind = 'environment' | 'request';

/** Marks a reader as a service, so that no approver's name can pass for a subject. */
export const SERVICE_READER = 'service:';
/** The reader of a request that a service made before the backend recorded which one. */
export const UNKNOWN_SERVICE_READER = `${SERVICE_READER}*`;

/** Marks a reader who requested one attempt of a run that has several. They keep a requester's rights when a colleague repeats it. */
export const REQUESTER_READER = 'requester:';

export function listRequesterReaders(requester?: string | null): string[] {
  return requester ? [`${REQUESTER_READER}${requester.toLowerCase()}`] : [];
}

export function getPrivateKind(
  { usesConnection }: RunKind,
  spec: Pick<AgentWorkloadSpec, 'orchestration'>,
): PrivateKind | undefined {
  if (usesConnection) return undefined;
  const isRequest = getRequestKey({ name: '', workloadUid: '', spec });
  return isRequest ? 'request' : 'environment';
}

/** The users and groups that a gate asks, in lower case. */
export function listAskedApprovers(gate: {
  terms: GateTerms;
  escalation?: object;
}): string[] {
  if (gate.terms.mode === 'Policy') return [];
  return getCurrentApprovers(gate)
    .filter(isUserOrGroup)
    .map(ref => ref.toLowerCase());
}

/** Everybody whom the gates of an attempt have asked, also under terms that have since been revised. */
export function listGateReaders({ gates = [] }: AgentWorkloadStatus): string[] {
  return gates.flatMap(gate => [
    ...listAskedApprovers(gate),
    ...(gate.revision ? listAskedApprovers({ ...gate, ...gate.revision }) : []),
  ]);
}

/** The service that launched a workload with its own token, if any. */
export function listServiceReaders({
  annotations,
}: Pick<ObjectMeta, 'annotations'>): string[] {
  const subject = annotations?.[ANNOTATIONS.requestingService];
  // Whoever may edit workloads could otherwise open a user's request to a service.
  const hasRequester = annotations?.[ANNOTATIONS.requestedBy] !== undefined;
  return subject && !hasRequester && !/\s/.test(subject)
    ? [`${SERVICE_READER}${subject}`]
    : [];
}
