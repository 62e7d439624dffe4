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
  formatResolution,
  type NodeResolution,
  parseNodeMessage,
  type RecordedResolution,
  type ShownResolution,
} from '../../gate/resolution';
import { pickRevisedFields, type GateRevision } from '../../gate/revision';
import type { Workflow } from '../../argo/types';
import type { Target } from '../../pipeline/target';
import { toAuthorship, type Lineage } from '../lineage';
import type { RunSpec } from '../spec';
import {
  bindResolution,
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
import type { RunKind } from '../../run/runKind';
import { type Suspension } from '../../run/start/suspension';

type Escalation = NonNullable<WorkloadGate['escalation']>;
type NothingFound = NonNullable<WorkloadGate['nothingFound']>;

/** A gate record after its seals were verified. */
export interface VerifiedGate {
  /** The stored record, without additions that lack a valid seal. It has the terms and digest of its revision. */
  record: WorkloadGate;
  /** False if a field that is fixed when the gate opens was changed. In that case, nothing in the record counts. */
  trusted: boolean;
  /**
   * The decisions with a valid seal, sorted by time. Anyone with write access to the status can reorder it, which would
   * make a withdrawn approval count again.
   */
  decisions: GateDecision[];
  /** The sealed outcome, unless the controller withdrew it. */
  resolution?: RecordedResolution;
}

/** The run and stop requests that were made through the backend. */
export interface VerifiedRequests {
  requests: RunRequest[];
  stopRequest?: StopRequest;
  /** Messages about requests with an invalid seal. */
  tampered: string[];
}

/** What an attempt started with. It is a sealed annotation of the attempt's Workflow. */
export interface AttemptStart {
  /** Terms of the attempt's gates. */
  terms: GateTerms;
  /** The workload's spec at the start. Later edits don't change it. */
  spec: RunSpec;
  /** Absent unless the pipeline works on a catalog entity. */
  target?: Target;
  /** Absent up to 0.4.0. It has its own seal, so that those releases still verify the rest. */
  kind?: RunKind['name'];
  /** Set if the attempt began suspended. It has its own seal too. */
  suspension?: Suspension;
  /** Absent for a first attempt, and up to 0.7.0. It has its own seal too. */
  lineage?: Lineage;
}

/**
 * The trust boundary for the records of one workload. It seals what the backend writes, and tells those records apart
 * from what anyone else wrote.
 *
 * The requester and the approvers are stored in the workload itself, so they survive the loss of the backend. But other
 * users and clients can write there too. Without seals, they could add an approval, loosen the terms of a gate, or name
 * another requester. So each record has an HMAC with a key that only the backend knows. It covers the content, kind and
 * scope of the record, so a copy is invalid at another gate or workload.
 *
 * A record without a valid seal is ignored. Code behind this boundary never sees it, and does not verify again. Read
 * `contents.ts` first: it defines what a seal covers. `ARCHITECTURE.md#decisions-are-sealed` explains the design.
 */
export class WorkloadSeals {
  readonly #sealer: Sealer;

  constructor(
    sealer: Sealer,
    readonly scope: SealScope,
  ) {
    this.#sealer = sealer;
  }

  readGate(stored: WorkloadGate): VerifiedGate {
    const {
      escalation,
      extension,
      nothingFound,
      revision: _revision,
      ...rest
    } = stored;
    const revision = this.readRevision(stored);
    const isExtended =
      extension && this.#verify('extension', bindToGate(stored, extension));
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
        ...(isExtended && { extension }),
        ...(isEmpty && { nothingFound }),
        ...(revision && { revision, ...pickRevisedFields(revision) }),
      },
      trusted: this.#verify('gate', {
        ...toSealedGateContent(stored),
        mac: stored.mac,
      }),
      decisions,
      resolution: this.#verifyResolution(
        { ...stored, revision },
        decisions.at(-1),
      ),
    };
  }

  /** Undefined unless the controller sealed it for this gate. */
  readRevision({ revision, ...gate }: WorkloadGate): GateRevision | undefined {
    return revision && this.#verify('revision', bindToGate(gate, revision))
      ? revision
      : undefined;
  }

  /** The digests of the values that an approval covers. Undefined unless the controller sealed them for this one. */
  readApprovedOutputs(
    { approvedOutputs, ...gate }: WorkloadGate,
    { mac: approval }: RecordedResolution,
  ): string | undefined {
    const content = bindToGate(gate, { ...approvedOutputs, approval });
    return approvedOutputs && this.#verify('approved-outputs', content)
      ? approvedOutputs.digests
      : undefined;
  }

  /** The gate with only its validly sealed parts. Undefined if the gate's own seal is invalid. */
  getTrustedGate(stored: WorkloadGate): WorkloadGate | undefined {
    const { record, trusted, decisions, resolution } = this.readGate(stored);
    const { resolution: _resolution, ...rest } = record;
    return trusted
      ? { ...rest, ...(resolution && { resolution }), decisions }
      : undefined;
  }

  /** True if the backend recorded this decision for this gate. */
  hasRecorded(gate: GateKey, decision: GateDecision): boolean {
    return this.#verify('decision', bindToGate(gate, decision));
  }

  readRequests({
    runRequests = [],
    stopRequest,
  }: AgentWorkloadStatus = {}): VerifiedRequests {
    const requests = runRequests.filter(request =>
      this.#verify('run-request', request),
    );
    const isStopped = stopRequest && this.#verify('stop-request', stopRequest);
    return {
      requests,
      ...(isStopped && { stopRequest }),
      tampered: [
        ...runRequests
          .filter(request => !requests.includes(request))
          .map(({ id }) => `run request ${id} has an invalid seal`),
        ...(stopRequest && !isStopped
          ? [`the stop request of ${stopRequest.by} has an invalid seal`]
          : []),
      ],
    };
  }

  /** The requester of an attempt. Anybody may raise `spec.attempt`, so each further attempt needs its own request, or a retry's `start`. */
  getRequester(
    workload: AgentWorkload,
    attempt: number,
    { requests } = this.readRequests(workload.status),
    start?: AttemptStart,
  ): Requester {
    const retriedBy = start?.suspension?.retry && start.terms.requester;
    if (retriedBy) return { kind: 'known', by: retriedBy };
    return attempt === 1
      ? verifyLaunchRequester(this.#sealer, this.scope.clusterUid, workload)
      : findAttemptRequester(requests, workload, attempt);
  }

  /**
   * The lineage that an attempt started with. Up to 0.7.0, none was sealed. Such an attempt keeps the terms that it had, in
   * which only a retry has an author: the requester of `original`, the attempt that created its Workflow.
   */
  getLineage(
    workload: AgentWorkload,
    { attempt, original }: { attempt: number; original: number },
    start: AttemptStart | undefined,
  ): Lineage | undefined {
    if (!start || start.lineage || original === attempt) return start?.lineage;
    const requester = this.getRequester(workload, original);
    return {
      ...toAuthorship(requester.kind === 'known' ? requester.by : undefined),
      since: workload.metadata.creationTimestamp,
      isIncomplete: true,
    };
  }

  /** The `series` of `request.json`. It is built from uids, so a re-created schedule or workload starts a new one. */
  getSeriesId(workload: AgentWorkload): string {
    const { clusterUid, workloadUid } = this.scope;
    const scheduleUid = verifyScheduledBy(this.#sealer, clusterUid, workload);
    return scheduleUid ? `schedule-${scheduleUid}` : `workload-${workloadUid}`;
  }

  /** The name that the controller has chosen for this attempt's Workflow. */
  readWorkflowName(
    { status }: AgentWorkload,
    attempt: number,
  ): string | undefined {
    const stored = status?.nextWorkflow;
    return stored && this.#verify('workflow-name', { ...stored, attempt })
      ? stored.name
      : undefined;
  }

  /** Undefined if the annotation is missing or was changed. */
  readStart(
    { metadata }: Pick<Workflow, 'metadata'>,
    attempt: number,
  ): AttemptStart | undefined {
    const text = metadata.annotations?.[ANNOTATIONS.terms];
    if (text === undefined) return undefined;
    try {
      const { terms, spec, target, mac, kind, suspension, lineage } =
        JSON.parse(text);
      if (
        suspension &&
        (suspension.attempt !== attempt ||
          !this.#verify('suspension', suspension))
      )
        return undefined;
      if (kind && !this.#verify('run-kind', { ...kind, attempt }))
        return undefined;
      if (lineage && !this.#verify('lineage', { ...lineage, attempt }))
        return undefined;
      return this.#verify('attempt', { attempt, terms, spec, target, mac })
        ? {
            terms,
            spec,
            ...(target && { target }),
            ...(kind && { kind: kind.name }),
            ...(suspension && { suspension }),
            ...(lineage && { lineage: lineage.value }),
          }
        : undefined;
    } catch {
      return undefined;
    }
  }

  /** The outcome in the message of a gate's node. Undefined unless the controller wrote it for this gate. */
  readNodeMessage(
    gate: GateKey,
    message: string | undefined,
  ): NodeResolution | undefined {
    const parsed = parseNodeMessage(message);
    if (!parsed) return undefined;
    const { mac, ...resolution } = parsed;
    return this.#verify('node-message', {
      ...bindToGate(gate, resolution),
      mac,
    })
      ? resolution
      : undefined;
  }

  /** Creates the record of a gate that is opening. The sealed fields never change afterwards. */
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

  /** Seals a later first deadline. The CRD freezes the gate's own seal. */
  sealExtension(gate: GateKey, deadline: string): WorkloadGate['extension'] {
    return this.#sealForGate('extension', gate, { deadline });
  }

  /** Seals the evidence and the terms with which a gate asks again. */
  sealRevision(
    gate: GateKey,
    revision: Omit<GateRevision, 'mac'>,
  ): GateRevision {
    return this.#sealForGate('revision', gate, revision);
  }

  /** Seals the outcome of a gate, before the node ends. */
  sealResolution(
    gate: GateKey & Pick<WorkloadGate, 'revision'>,
    resolution: Omit<RecordedResolution, 'mac'>,
  ): RecordedResolution {
    const mac = this.#seal('resolution', bindResolution(gate, resolution));
    return { ...resolution, mac };
  }

  /** Seals the digests of the values that an approval covers. They have their own seal, as in the stored records. */
  sealApprovedOutputs(
    gate: GateKey,
    { mac: approval }: RecordedResolution,
    digests: string,
  ): WorkloadGate['approvedOutputs'] {
    const content = bindToGate(gate, { digests, approval });
    return { digests, mac: this.#seal('approved-outputs', content) };
  }

  /** Seals why the agent proposed nothing. It has its own seal, as in the stored records. */
  sealNothingFound(gate: GateKey, found: { summary: string }): NothingFound {
    return this.#sealForGate('nothing-found', gate, found);
  }

  /**
   * A number that is the same for each evaluation of a gate, and that nobody can predict without the key. It uses the key
   * that sealed the gate's record in `status`, so a rotation doesn't change it.
   */
  drawForGate(
    { workflowUid, nodeId }: Pick<GateKey, 'workflowUid' | 'nodeId'>,
    status?: AgentWorkloadStatus,
  ): number {
    // Only the stored record fits its seal: `readGate` applies the revision.
    const stored = status?.gates?.find(
      gate => gate.workflowUid === workflowUid && gate.nodeId === nodeId,
    );
    const content = stored && toSealedGateContent(stored);
    const sealer =
      this.#sealer.findSealer('gate', this.scope, content, stored?.mac) ??
      this.#sealer;
    const mac = sealer.seal('draw', this.scope, { workflowUid, nodeId });
    return parseInt(mac.slice(0, 12), 16);
  }

  /** Seals a request for another attempt. */
  sealRunRequest(request: Omit<RunRequest, 'mac'>): RunRequest {
    return { ...request, mac: this.#seal('run-request', request) };
  }

  /** Seals a request to end an attempt. */
  sealStopRequest(request: Omit<StopRequest, 'mac'>): StopRequest {
    return { ...request, mac: this.#seal('stop-request', request) };
  }

  sealWorkflowName(
    name: string,
    attempt: number,
  ): AgentWorkloadStatus['nextWorkflow'] {
    return { name, mac: this.#seal('workflow-name', { name, attempt }) };
  }

  /** Builds the annotation with what an attempt starts with. */
  sealStart(attempt: number, start: AttemptStart): string {
    const { terms, spec, target, kind: name } = start;
    const mac = this.#seal('attempt', { attempt, terms, spec, target });
    const kind = name && {
      name,
      mac: this.#seal('run-kind', { name, attempt }),
    };
    const suspension = start.suspension && {
      ...start.suspension,
      mac: this.#seal('suspension', start.suspension),
    };
    const lineage = start.lineage && {
      value: start.lineage,
      mac: this.#seal('lineage', { value: start.lineage, attempt }),
    };
    const parts = { terms, spec, target, mac, kind, suspension, lineage };
    return JSON.stringify(parts);
  }

  /**
   * Builds the message of a gate's node. The seal lets the controller recognize its own outcome, even if the record in
   * the status is lost.
   */
  sealNodeMessage(gate: GateKey, resolution: ShownResolution): string {
    const { state } = resolution;
    const text = formatResolution(resolution);
    const content = bindToGate(gate, { state, text });
    return formatNodeMessage(
      text,
      content,
      this.#seal('node-message', content),
    );
  }

  /** The API records no decision after a valid outcome, so a later decision means that the outcome was withdrawn. */
  #verifyResolution(
    { resolution, ...gate }: WorkloadGate,
    last: GateDecision | undefined,
  ): RecordedResolution | undefined {
    if (!resolution) return undefined;
    // Outcomes have no milliseconds.
    const isLast =
      !last || Date.parse(last.at) < Date.parse(resolution.at) + 1000;
    return isLast &&
      this.#verify('resolution', bindResolution(gate, resolution))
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
    return this.#sealer.seal(kind, this.scope, content);
  }

  #verify<T extends { mac?: string }>(
    kind: SealKind,
    { mac, ...content }: T,
  ): boolean {
    return this.#sealer.verify(kind, this.scope, content, mac);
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
