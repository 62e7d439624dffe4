import type {
  GateAddress,
  GateResolution,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { Proposal } from '../contract/proposal';
import { previousFile, type RunFile } from '../contract/runFiles';
import { approvedFiles } from './approvedFiles';
import { deadlineNow } from './deadlines';
import { dossierOf, runsIn } from './dossier';
import { POLICY, standingVotes } from './judgeGate';
import { describedProposal } from '../portalActions/uses';
import {
  approvedActions,
  currentItem,
  type ApprovedAction,
} from '../portalActions/work';
import type { EvidenceCheck } from './evidence';
import { deadlineOf, isAtWork, type ObservedGate } from './observedGates';
import { toSeconds } from '../time';
import type { Observed } from '../workload/observed';
import { workflowName } from '../run/attempts';
import type { Run } from '../run/readWorkflow';
import type { RecordedResolution } from './resolution';

export interface ResolveGate {
  type: 'resolveGate';
  gate: GateAddress;
  resolution: GateResolution;
  /** Files that the steps after the gate can read. */
  files: RunFile[];
}

/** Hands approved actions to the replica that has the sign-in of `by`. */
export interface BeginWork {
  type: 'beginWork';
  gate: Pick<GateAddress, 'workflowUid' | 'nodeId'>;
  actions: ApprovedAction[];
  /** The person who gave the last approval, or the policy. */
  by: string;
}

/** What a waiting gate needs: its end, or another pass. */
export interface Attention {
  actions: Array<ResolveGate | BeginWork>;
  recheckAt?: Date;
}

/** Shortest and longest time before the portal asks again for evidence or a verdict. */
const SOON_MS = 5_000;
const SELDOM_MS = 5 * 60_000;
/** No object changes when another replica has run an action. */
const WORK_MS = 1_000;

/**
 * Decides what a waiting gate needs.
 *
 * A gate ends in two passes. The first one writes the outcome into the status (`gateStatus.ts`). From then on, the API takes
 * no decisions. The second one finds that record and ends the node in Argo, so the run goes on.
 *
 * In one pass, this could happen: the portal reads one approval and lets the run go on. In the same moment, somebody rejects
 * and is told that it counts. The status has one version, and each writer must name it. So either the rejection comes first,
 * and the outcome conflicts and is judged again, or the outcome comes first, and the person learns that the gate is closed.
 * If the portal dies between the passes, the next one goes on from the record.
 *
 * If the portal runs approved actions itself, the node waits until they have ended. Steps after the gate may need them.
 *
 * Read `judgeGate.ts` first: it says how a gate ends.
 */
export function attendGate(
  o: Observed,
  run: Run,
  gate: ObservedGate,
): Attention {
  const { record, node, resolution, check, verdict, judgement } = gate;
  if (!node) return { actions: [] };
  if (!record) return { actions: [], recheckAt: after(o.now, SOON_MS) };
  if (!gate.trusted) return attendForged(o, run, gate);
  const isSame = check?.kind === 'same';
  const work = resolution?.state === 'Approved' && attendWork(o, gate);
  if (work) return work;
  if (resolution && (resolution.state !== 'Approved' || isSame))
    return { actions: [resolve(o, run, gate, resolution)] };
  if (judgement?.kind !== 'waiting' || resolution)
    return { actions: [], recheckAt: after(o.now, SOON_MS) };
  const deadline = deadlineNow(record);
  const late = o.now >= deadline;
  // The policy knows the time, so its verdict may change when nothing else does.
  const asksPolicy =
    record.terms.mode !== 'Manual' && judgement.given.length === 0;
  const again =
    asksPolicy || verdict?.kind === 'failed' || !isSame
      ? [after(o.now, patience(o.now, record.openedAt))]
      : [];
  return {
    actions: [],
    recheckAt: earliest([...(late ? [] : [deadline]), ...again]),
  };
}

/** Undefined if the portal has nothing to run any more. */
function attendWork(o: Observed, gate: ObservedGate): Attention | undefined {
  const { record, resolution, check, decisions, work = [] } = gate;
  const current = currentItem(work);
  const later = (ms: number) => ({ actions: [], recheckAt: after(o.now, ms) });
  if (current) return later(WORK_MS * (current.state === 'waiting' ? 3 : 1));
  const proposal = proposalOf(check);
  const uses = check?.kind === 'same' ? check.uses : undefined;
  if (!record || !proposal || !uses || work.length > 0) return undefined;
  // The status says it first, so no action runs whose approval a stop could take back.
  if (!isAtWork(gate)) return later(WORK_MS);
  const approved = { ...record, resolution, decisions };
  const dossier = dossierOf(approved, describedProposal(proposal, uses));
  const actions = approvedActions(runsIn(dossier), uses);
  if (actions.length === 0) return undefined;
  const by = resolution?.by.includes(POLICY)
    ? POLICY
    : standingVotes(approved).approvals.at(-1)?.by ?? resolution?.by.at(-1);
  return {
    actions: by ? [{ type: 'beginWork', gate: record, actions, by }] : [],
    recheckAt: after(o.now, WORK_MS / 4),
  };
}

/** A forged record approves nothing. The gate ends at the deadline from the workload's spec. */
function attendForged(o: Observed, run: Run, gate: ObservedGate): Attention {
  if (!gate.node) return { actions: [] };
  const { suspendGate } = o.spec.timeouts;
  const deadline = new Date(deadlineOf(gate.node, suspendGate));
  if (o.now < deadline) return { actions: [], recheckAt: deadline };
  const comment =
    'No decision could be believed: the record of the gate was changed';
  const timedOut = { state: 'TimedOut' as const, by: [], comment };
  return { actions: [resolve(o, run, gate, timedOut)] };
}

/** The longer a gate has waited, the longer the interval. This needs no stored state. */
function patience(now: Date, openedAt: string): number {
  const waited = now.getTime() - Date.parse(openedAt);
  return Math.min(SELDOM_MS, Math.max(SOON_MS, waited / 2));
}

function after(now: Date, ms: number) {
  return new Date(now.getTime() + ms);
}

export function earliest(times: readonly Date[]): Date | undefined {
  return [...times].sort((a, b) => a.getTime() - b.getTime())[0];
}

function resolve(
  o: Observed,
  run: Run,
  gate: ObservedGate,
  resolution: Omit<RecordedResolution, 'at' | 'mac'>,
): ResolveGate {
  const approved = resolution.state === 'Approved';
  const key = { workflowUid: run.uid, nodeId: gate.nodeId, attempt: o.attempt };
  return {
    type: 'resolveGate',
    gate: {
      namespace: run.namespace,
      workflowName: run.name,
      workflowUid: run.uid,
      nodeId: gate.nodeId,
      // An approval is only for the version of the run that was checked. A rejection is for any version.
      ...(approved && { resourceVersion: run.resourceVersion }),
    },
    resolution: {
      phase: approved ? 'Succeeded' : 'Failed',
      message: o.seals.sealNodeMessage(key, resolution),
      finishedAt: toSeconds(o.now),
    },
    files: filesAfter(o, run, gate, resolution),
  };
}

function filesAfter(
  o: Observed,
  run: Run,
  gate: ObservedGate,
  resolution: Omit<RecordedResolution, 'at' | 'mac'>,
): RunFile[] {
  const proposal = proposalOf(gate.check);
  const files = { mounted: run.mountedFiles, resolution, proposal };
  if (resolution.sentBack) {
    // If this pass is interrupted, the next one may read the proposal. It could not replace a file without it.
    if (gate.record?.proposalDigest && !proposal) return [];
    return previousFile({
      ...files,
      workflowName: workflowName(o.workload, o.attempt + 1),
    });
  }
  if (resolution.state !== 'Approved') return [];
  if (!gate.record) return [];
  const record = {
    ...gate.record,
    resolution: { at: '', mac: '', ...resolution },
  };
  return approvedFiles({
    workflowName: run.name,
    mounted: run.mountedFiles,
    dossier: { ...dossierOf(record, proposal), work: gate.work },
    gates: run.plan.filter(({ kind }) => kind === 'gate').length,
  });
}

function proposalOf(check: EvidenceCheck | undefined): Proposal | undefined {
  const reading = check?.kind === 'same' ? check.evidence.proposal : undefined;
  return reading && 'proposal' in reading ? reading.proposal : undefined;
}
