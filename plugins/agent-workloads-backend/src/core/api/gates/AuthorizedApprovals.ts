import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ConflictError,
  InputError,
  NotAllowedError,
  NotFoundError,
} from '@backstage/errors';
import {
  agentWorkloadArtifactReadPermission,
  type DecisionRequest,
  type GateDecision,
  type Selection,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  assertArtifacts,
  type AuthorizedArtifacts,
} from '../artifacts/AuthorizedArtifacts';
import type { Clock } from '../../runtime/Clock';
import { deniedOnce } from '../../domain/gate/actionVerdicts';
import { notBefore } from '../../domain/gate/observedGates';
import { selectionProblem, selectionText } from '../../domain/gate/selection';
import { editProblem } from '../../domain/portalActions/inputProblem';
import {
  begunEarly,
  isChangedBy,
  type WorkItem,
} from '../../domain/portalActions/work';
import { REQUEST_LOST } from '../../domain/restore/lostWork';
import { fit } from '../../domain/text';
import type { SignIns } from '../../execution/SignIns';
import { keyOfGate } from '../../storage/WorkTable';
import { MAX_ROUNDS, nextRound } from '../../domain/workload/sentBack';
import type { WorkloadRef } from '../permissions/resource';
import type { Attempts } from '../workloads/Attempts';
import {
  assertInteractive,
  assertPerson,
  VIEW,
  type CallerWith,
  type Callers,
} from '../workloads/Callers';
import type { LiveWorkload, LiveWorkloads } from '../workloads/LiveWorkloads';
import {
  checkComment,
  checkEvidence,
  checkRepeated,
  checkRoom,
  checkSelection,
  chosenPart,
  decisionId,
} from './decisionRecord';
import type { Members } from './Members';
import {
  mayWithdraw,
  RUN_STOPS,
  viewerRights,
  type Viewer,
  type ViewerRights,
} from './viewer';

/** The reconciler writes the status often. More conflicts in a row have another cause. */
const MAX_TRIES = 6;

interface Options {
  live: Pick<LiveWorkloads, 'readNow'>;
  callers: Pick<Callers, 'resolve'>;
  clock: Clock;
  members: Pick<Members, 'groupsOf'>;
  attempts: Pick<Attempts, 'ofLive'>;
  artifacts: Pick<AuthorizedArtifacts, 'filesOf'>;
  signIns: Pick<SignIns, 'keep' | 'forget'>;
}

interface CallOptions {
  credentials: BackstageCredentials;
  signal: AbortSignal;
}

/** A gate, and the person who decides there. */
interface Place {
  workload: LiveWorkload;
  gate: WorkloadGate;
  viewer: Viewer;
  now: Date;
}

/** Identifies a gate of a workload's current attempt. */
export interface GateRef extends WorkloadRef {
  nodeId: string;
}

const PERMISSIONS = {
  ...VIEW,
  artifacts: agentWorkloadArtifactReadPermission,
};

/**
 * Records people's decisions. Appends them, sealed, to the gate in the custom resource, with optimistic locking. The
 * reconciler decides if and when the run goes on.
 */
export class AuthorizedApprovals {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * Records a person's decision. If repeated with the same key, returns the recorded one. Rejects with NotAllowedError
   * if this person may not decide here, with ConflictError if nobody can any more or the evidence differs.
   */
  async decide(
    ref: GateRef,
    {
      idempotencyKey,
      ...request
    }: DecisionRequest & { idempotencyKey: string },
    options: CallOptions,
  ): Promise<GateDecision> {
    const { live, callers, clock, signIns } = this.#options;
    const caller = await callers.resolve(options.credentials, PERMISSIONS, {
      fresh: true,
    });
    const person = assertPerson(caller, 'Only people may decide at gates');
    if (person.actor) {
      throw new NotAllowedError(
        `Only people may decide at gates. ${person.actor} may not decide for ${person.userEntityRef}`,
      );
    }
    assertInteractive(person, 'decide at a gate');
    checkComment(request);
    for (let tries = 1; ; tries += 1) {
      const workload = await live.readNow(ref, caller);
      const gate = gateOf(workload, ref);
      const id = decisionId(person.userEntityRef, gate, idempotencyKey);
      const recorded = gate.decisions?.find(decision => decision.id === id);
      if (recorded) {
        return checkRepeated(recorded, request);
      }
      const permitted = caller.decidable.includes(workload.resource);
      const viewer = { ...person, permitted };
      const place = { workload, gate, viewer, now: clock.now() };
      const lends = await this.#check(place, request, { ...options, caller });
      const decision = seal(place, id, request);
      try {
        await workload.store.appendDecision(workload.stored, gate, decision);
        const { credentials } = options;
        if (lends)
          signIns.keep(keyOfGate(gate), { user: decision.by, credentials });
        if (['reject', 'sendBack'].includes(request.decision))
          signIns.forget(keyOfGate(gate));
        return decision;
      } catch (error) {
        if (!ConflictError.is(error) || tries === MAX_TRIES) {
          throw error;
        }
      }
    }
  }

  /** Throws unless everything about the decision is right. True if the portal may need the person's rights afterwards. */
  async #check(
    place: Place,
    request: DecisionRequest,
    options: CallOptions & { caller: CallerWith<'artifacts'> },
  ): Promise<boolean> {
    const { workload, gate } = place;
    checkRoom(workload.stored, request);
    if (request.decision === 'claim' && request.assignee) {
      await this.#checkAssignee(gate, request.assignee);
    }
    checkRights(place, request);
    if (request.decision === 'sendBack') {
      checkRounds(workload);
    }
    checkEvidence(gate, request);
    checkSelection(gate, request);
    if (request.decision === 'approve')
      return this.#checkProposal(place, request, options);
    if (selectionText(request.selection ?? {}) !== undefined)
      await this.#checkProposal(place, request, options);
    return false;
  }

  /** People can only name somebody who can decide. */
  async #checkAssignee(gate: WorkloadGate, assignee: string): Promise<void> {
    const { clock, members } = this.#options;
    const ownershipEntityRefs = await members.groupsOf(assignee, {
      fresh: true,
    });
    if (!ownershipEntityRefs) {
      throw new InputError(`The catalog does not know ${assignee}`);
    }
    const viewer = {
      userEntityRef: assignee,
      ownershipEntityRefs,
      permitted: true,
    };
    const { mayDecide, reason } = viewerRights(gate, viewer, clock.now());
    if (!mayDecide) {
      throw new InputError(`${assignee} can't decide at this gate: ${reason}`);
    }
  }

  /** The acting step gets only what fits the proposal, and every answer that the agent needs. True if the portal runs actions. */
  async #checkProposal(
    { workload, gate }: Place,
    { decision, selection = {} }: DecisionRequest,
    options: CallOptions & { caller: CallerWith<'artifacts'> },
  ): Promise<boolean> {
    if (!gate.proposalDigest) return false;
    const { attempts, artifacts } = this.#options;
    assertArtifacts(options.caller.artifacts, workload.resource);
    const attempt = await attempts.ofLive(workload, gate.attempt);
    const files = attempt && artifacts.filesOf(attempt, options.signal);
    const { proposal, uses, work } = (await files?.dossierOf(gate)) ?? {};
    if (!proposal && (await files?.isRequestLost()))
      throw new NotFoundError(REQUEST_LOST);
    if (!proposal)
      throw new NotFoundError(
        `The proposal of attempt ${gate.attempt} is not there any more. Somebody changed or deleted its file in the object store`,
      );
    checkEarly(work, selection);
    // Whoever sends a proposal back need not answer its questions.
    const questions = proposal.questions?.filter(
      ({ id }) =>
        decision === 'approve' || Object.hasOwn(selection.answers ?? {}, id),
    );
    const verdicts = gate.policy?.actionVerdicts;
    const problem =
      selectionProblem({ ...proposal, questions }, verdicts, selection) ??
      (uses && editProblem(proposal, uses, selection));
    if (problem) {
      throw new InputError(problem);
    }
    return uses !== undefined;
  }
}

function gateOf(workload: LiveWorkload, ref: GateRef): WorkloadGate {
  const seen = workload.gates().find(({ gate }) => gate.nodeId === ref.nodeId);
  if (!seen) {
    throw new NotFoundError(
      `The workload ${ref.name} has no gate ${ref.nodeId} in its current attempt`,
    );
  }
  if (!seen.trusted) {
    throw new ConflictError(
      'Somebody other than the portal changed the record of this gate, so nobody can decide here. Launch the workload again',
    );
  }
  return seen.trusted;
}

function checkRights(
  { workload, gate, viewer, now }: Place,
  { decision }: DecisionRequest,
): void {
  if (decision === 'withdraw') {
    if (workload.stopping || !mayWithdraw(gate, viewer, now)) {
      throw new ConflictError('You have no approval here to withdraw');
    }
    return;
  }
  const rights = workload.stopping
    ? RUN_STOPS
    : viewerRights(gate, viewer, now);
  if (!rights.mayDecide) {
    throw refusal(rights);
  }
}

/** A conflict, because the action may have begun after the person opened the page. */
function checkEarly(
  work: readonly WorkItem[] | undefined,
  selection: Selection,
): void {
  const item = begunEarly(work).find(one => isChangedBy(selection, one));
  if (item) {
    throw new ConflictError(
      `The rules allow “${fit(
        item.action.title,
        120,
      )}”, and the portal has already begun it. So nobody can exclude or edit it. Reload the page, and decide about the other actions`,
    );
  }
}

function checkRounds({ requests, attempt }: LiveWorkload): void {
  if (nextRound(requests, attempt) > MAX_ROUNDS) {
    throw new ConflictError(
      `Approvers have sent this workload back ${MAX_ROUNDS} times. Approve or reject`,
    );
  }
}

function seal(
  { workload, gate, viewer, now }: Place,
  id: string,
  request: DecisionRequest,
): GateDecision {
  const groups = (gate.terms.mustInclude ?? []).filter(group =>
    isMember(viewer, group),
  );
  return workload.seals.sealDecision(gate, {
    ...chosenPart(request),
    id,
    by: viewer.userEntityRef,
    ...(groups.length > 0 && { groups }),
    // The person does not expect these actions, even if the policy changes.
    actionVerdicts: deniedOnce([gate.policy?.actionVerdicts]),
    at: notBefore(gate.decisions ?? [], now).toISOString(),
  });
}

function isMember({ ownershipEntityRefs }: Viewer, group: string): boolean {
  return ownershipEntityRefs.some(
    ref => ref.toLowerCase() === group.toLowerCase(),
  );
}

/** If the gate's state prevents the decision, it is a conflict. If the person may not decide, it is forbidden. */
function refusal({ code, reason }: ViewerRights): Error {
  return code && ['resolved', 'expired', 'already-decided'].includes(code)
    ? new ConflictError(reason)
    : new NotAllowedError(reason);
}
