import type {
  GateDossier,
  GateView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

export type GateContext = NonNullable<GateDossier['context']>;
export type SuspendDetails = NonNullable<GateContext['suspend']>;

/** Reasons of the platform's policy that assume an agent. */
const AGENT_REASON_CODES =
  /^(confidence(-.*)?|threshold-unknown|model-reads-internet|pages-unknown|not-isolated|nothing-proposed)$/;

/** True if no agent proposed anything. An invalid proposal has no digest either, but it has a problem. */
export function isPlainGate(
  { connection }: Pick<WorkloadDetail, 'connection'>,
  { proposalDigest, problem }: GateView,
): boolean {
  return !proposalDigest && (connection !== undefined || !problem);
}

/** The gate without the terms and policy reasons that apply only to agents. A denial always keeps a reason. */
export function omitAgentFacts(gate: GateView): GateView {
  const { policy, terms } = gate;
  const reasons =
    policy?.reasons.filter(({ code }) => !AGENT_REASON_CODES.test(code)) ?? [];
  const isUnexplained = policy?.verdict === 'deny' && reasons.length === 0;
  return {
    ...gate,
    terms: { ...terms, threshold: undefined },
    policy: policy && !isUnexplained ? { ...policy, reasons } : policy,
  };
}

/** What Reject does during an emergency stop, which lets no step start. */
export function getRejectionUnderStop({
  next,
  continuesAt,
}: Partial<SuspendDetails> = {}):
  'unknown' | 'stops' | 'failsStep' | 'waits' | 'stopsInstead' {
  if (!next) return 'unknown';
  if (next.rejectStopsRun) return 'stops';
  if (next.afterReject.length === 0) return 'failsStep';
  return continuesAt ? 'stopsInstead' : 'waits';
}
