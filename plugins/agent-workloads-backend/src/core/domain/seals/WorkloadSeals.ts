import {
  ANNOTATIONS,
  type AgentWorkload,
  type AgentWorkloadStatus,
  type GateDecision,
  type GateTerms,
  type ObjectMeta,
  type RunRequest,
  type StopRequest,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { SealKind, SealScope, Sealer } from './Sealer';
import {
  formatNodeMessage,
  parseNodeMessage,
  formatResolution,
  type NodeResolution,
  type RecordedResolution,
} from '../gate/resolution';
import type { Workflow } from '../run/argo';
import type { RunSpec } from '../workload/spec';
import {
  bindToGate,
  toSealedGateContent,
  type GateKey,
  type SealedGate,
} from './contents';
import {
  verifyLaunchRequester,
  findAttemptRequester,
  type Requester,
} from './launch';
import { verifyScheduledBy } from './scheduledBy';

type Escalation = NonNullable<WorkloadGate['escalation']>;
type NothingFound = NonNullable<WorkloadGate['nothingFound']>;

/** The record of a gate, and what the portal wrote of it. */
export interface VerifiedGate {
  /** As it is stored, but without additions that the portal did not record. */
  record: WorkloadGate;
  /** False if somebody changed what is fixed since the gate opened. Then nothing in the record counts. */
  trusted: boolean;
  /**
   * The decisions that the portal recorded, in the order in which people made them. People who write to the status can
   * change its order, and then a withdrawn approval would count again.
   */
  decisions: GateDecision[];
  /** The outcome that the portal recorded, unless it took it back. */
  resolution?: RecordedResolution;
}

/** What people asked for in the portal. */
export interface VerifiedRequests {
  requests: RunRequest[];
  stopRequest?: StopRequest;
  /** Messages about requests that somebody else wrote. */
  tampered: string[];
}

/** What an attempt started with. It is a sealed annotation of the attempt's Workflow. */
export interface AttemptStart {
  /** Terms of the attempt's gates. */
  terms: GateTerms;
  /** The workload's spec at the start. Later edits don't change it. */
  spec: RunSpec;
}

/**
 * The door for the records of one workload. It tells what the portal wrote from what somebody else wrote, and seals what the
 * portal writes.
 *
 * Who launched a run and who approved it stands in the workload itself, so that nothing gets lost with the portal. But other
 * people and programs can write there too. Without seals, they could add an approval, loosen the terms of a gate, or name
 * another requester. So each record has an HMAC with a key that only the portal knows. It covers the content, the kind and
 * the place of the record, so a copy is worth nothing at another gate or workload.
 *
 * A record without a valid seal does not count. The code behind this door never sees it, and does not check again. Read
 * `contents.ts` first: it says what a seal covers. `docs/decisions/0002-seals.md` lists all records.
 */
export class WorkloadSeals {
  readonly #sealer: Sealer;

  constructor(sealer: Sealer, readonly place: SealScope) {
    this.#sealer = sealer;
  }

  readGate(stored: WorkloadGate): VerifiedGate {
    const { escalation, nothingFound, ...rest } = stored;
    const isEscalated =
      escalation && this.#verify('escalation', bindToGate(stored, escalation));
    const isEmpty =
      nothingFound &&
      this.#verify('nothing-found', bindToGate(stored, nothingFound));
    const decisions = (stored.decisions ?? [])
      .filter(decision => this.hasRecorded(stored, decision))
      .sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
    return {
      record: {
        ...rest,
        ...(isEscalated && { escalation }),
        ...(isEmpty && { nothingFound }),
      },
      trusted: this.#verify('gate', {
        ...toSealedGateContent(stored),
        mac: stored.mac,
      }),
      decisions,
      resolution: this.#verifyResolution(stored, decisions.at(-1)),
    };
  }

  /** The gate with only what the portal recorded. Undefined if somebody changed the gate itself. */
  getTrustedGate(stored: WorkloadGate): WorkloadGate | undefined {
    const { record, trusted, decisions, resolution } = this.readGate(stored);
    const { resolution: _resolution, ...rest } = record;
    return trusted
      ? { ...rest, ...(resolution && { resolution }), decisions }
      : undefined;
  }

  /** True if the portal recorded this decision for this gate. */
  hasRecorded(gate: GateKey, decision: GateDecision): boolean {
    return this.#verify('decision', bindToGate(gate, decision));
  }

  readRequests({
    runRequests = [],
    stopRequest,
  }: AgentWorkloadStatus = {}): VerifiedRequests {
    const requests = runRequests.filter(one =>
      this.#verify('run-request', one),
    );
    const isStopped = stopRequest && this.#verify('stop-request', stopRequest);
    return {
      requests,
      ...(isStopped && { stopRequest }),
      tampered: [
        ...runRequests
          .filter(one => !requests.includes(one))
          .map(({ id }) => `run request ${id} does not hold its seal`),
        ...(stopRequest && !isStopped
          ? [`the stop request of ${stopRequest.by} does not hold its seal`]
          : []),
      ],
    };
  }

  /** The requester of an attempt. Anybody may raise `spec.attempt`, so each further attempt needs its own request. */
  getRequester(
    workload: AgentWorkload,
    attempt: number,
    { requests } = this.readRequests(workload.status),
  ): Requester {
    return attempt === 1
      ? verifyLaunchRequester(this.#sealer, this.place.clusterUid, workload)
      : findAttemptRequester(requests, workload, attempt);
  }

  /** The `series` of `request.json`. It is built from uids, so a re-created schedule or workload starts a new one. */
  getSeriesId(workload: AgentWorkload): string {
    const { clusterUid, workloadUid } = this.place;
    const scheduleUid = verifyScheduledBy(this.#sealer, clusterUid, workload);
    return scheduleUid ? `schedule-${scheduleUid}` : `workload-${workloadUid}`;
  }

  /** Undefined if the annotation is missing or was changed. */
  readStart(
    { metadata }: Pick<Workflow, 'metadata'>,
    attempt: number,
  ): AttemptStart | undefined {
    const text = metadata.annotations?.[ANNOTATIONS.terms];
    if (text === undefined) return undefined;
    try {
      const { terms, spec, mac } = JSON.parse(text);
      return this.#verify('attempt', { attempt, terms, spec, mac })
        ? { terms, spec }
        : undefined;
    } catch {
      return undefined;
    }
  }

  /** The outcome in the message of a gate's node. Undefined unless the portal wrote it for this gate. */
  readNodeMessage(
    gate: GateKey,
    message: string | undefined,
  ): NodeResolution | undefined {
    const said = parseNodeMessage(message);
    if (!said) return undefined;
    const { mac, ...resolution } = said;
    return this.#verify('node-message', {
      ...bindToGate(gate, resolution),
      mac,
    })
      ? resolution
      : undefined;
  }

  /** Creates the record of a gate that opens. What it has now never changes. */
  sealGate(gate: SealedGate): WorkloadGate {
    const mac = this.#seal('gate', toSealedGateContent(gate));
    return { ...gate, state: 'Waiting', mac };
  }

  sealDecision(
    gate: GateKey,
    decision: Omit<GateDecision, 'mac'>,
  ): GateDecision {
    return this.#sealForGate('decision', gate, decision);
  }

  /** Seals that a gate escalated, and its second deadline. */
  sealEscalation(
    gate: GateKey,
    escalation: Omit<Escalation, 'mac'>,
  ): Escalation {
    return this.#sealForGate('escalation', gate, escalation);
  }

  /** Seals the outcome of a gate, before the node ends. */
  sealResolution(
    gate: GateKey,
    resolution: Omit<RecordedResolution, 'mac'>,
  ): RecordedResolution {
    return this.#sealForGate('resolution', gate, resolution);
  }

  /** Seals why the agent proposed nothing. It has its own seal, because a cluster with older definitions drops it. */
  sealNothingFound(gate: GateKey, found: { summary: string }): NothingFound {
    return this.#sealForGate('nothing-found', gate, found);
  }

  /** Seals a request for another attempt. */
  sealRunRequest(request: Omit<RunRequest, 'mac'>): RunRequest {
    return { ...request, mac: this.#seal('run-request', request) };
  }

  /** Seals a request to end an attempt. */
  sealStopRequest(request: Omit<StopRequest, 'mac'>): StopRequest {
    return { ...request, mac: this.#seal('stop-request', request) };
  }

  /** Builds the annotation with what an attempt starts with. */
  sealStart(attempt: number, { terms, spec }: AttemptStart): string {
    const mac = this.#seal('attempt', { attempt, terms, spec });
    return JSON.stringify({ terms, spec, mac });
  }

  /**
   * Builds the message of a gate's node. By its seal the portal recognizes its own outcome, even if the record in the
   * status is lost.
   */
  sealNodeMessage(
    gate: GateKey,
    resolution: Pick<
      RecordedResolution,
      'state' | 'by' | 'comment' | 'sentBack'
    >,
  ): string {
    const { state } = resolution;
    const text = formatResolution(resolution);
    const content = bindToGate(gate, { state, text });
    return formatNodeMessage(
      text,
      content,
      this.#seal('node-message', content),
    );
  }

  /** The portal records no decision after an outcome that counts. So if there is one, it took the outcome back. */
  #verifyResolution(
    { resolution, ...gate }: WorkloadGate,
    last: GateDecision | undefined,
  ): RecordedResolution | undefined {
    if (!resolution) return undefined;
    // Outcomes have no milliseconds.
    const isLast =
      !last || Date.parse(last.at) < Date.parse(resolution.at) + 1000;
    return isLast && this.#verify('resolution', bindToGate(gate, resolution))
      ? resolution
      : undefined;
  }

  #sealForGate<T extends object>(
    kind: SealKind,
    gate: GateKey,
    record: T,
  ): T & { mac: string } {
    return { ...record, mac: this.#seal(kind, bindToGate(gate, record)) };
  }

  #seal(kind: SealKind, content: object): string {
    return this.#sealer.seal(kind, this.place, content);
  }

  #verify<T extends { mac?: string }>(
    kind: SealKind,
    { mac, ...content }: T,
  ): boolean {
    return this.#sealer.verify(kind, this.place, content, mac);
  }
}

/** The seals of a workload's records. */
export function createWorkloadSeals(
  sealer: Sealer,
  clusterUid: string,
  { metadata }: { metadata: Pick<ObjectMeta, 'namespace' | 'uid'> },
): WorkloadSeals {
  const { namespace, uid: workloadUid } = metadata;
  return new WorkloadSeals(sealer, { clusterUid, namespace, workloadUid });
}
