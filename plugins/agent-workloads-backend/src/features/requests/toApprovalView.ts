import {
  gateEndText,
  hasRunEnded,
  isFinalPhase,
  timeText,
  type Approval,
  type AskedApproval,
  type GateView,
  type PortalResult,
  type Proposal,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  describeEarlyActions,
  listStartedEarlyActions,
  toPortalResult,
} from '../../core/domain/actions/actionRecords';
import { canonicalJson } from '../../core/domain/digest';
import type { Dossier } from '../../core/domain/gate/dossier';
import { describeDeniedProposal } from '../../core/domain/gate/evaluateGate';
import { UNCONFIRMED_POLICY_CODE } from '../../core/domain/gate/unconfirmedPolicy';
import { isPolicyError } from '../../core/domain/rules/policyErrors';
import { truncate } from '../../core/domain/text';

type ApprovalStatus = Pick<Approval, 'state' | 'message'>;

/** Describes a stop or a deletion that the workload's conditions may not show. */
export interface Interruption {
  stop?: string;
  deletion?: string;
}

/** Reasons of a workload's conditions. */
const STOP_REASONS = ['Stopped', 'ShutdownRequested', 'WorkflowLost'];
const DELETION_REASONS = ['Deleted', 'WorkloadRemoved'];
/** A later stop does not change these: they give the caller nothing to run anyway. */
const DECLINED_STATES = ['Rejected', 'SentBack', 'Expired'];
const MAX_NAMED_ACTIONS = 5;
const LOST_REQUEST_ADVICE =
  'The database no longer has this request, e.g. because it was restored from a backup. Check which of its actions ran before you ask again with a new key';

export function toAskedApproval(
  workload: AskedApproval['workload'],
  portalUrl: string,
): AskedApproval {
  const { cluster, namespace, name, uid } = workload;
  const page = `/agent-workloads/${cluster}/${namespace}/${name}/gate`;
  return {
    id: name,
    url: `${portalUrl.replace(/\/$/, '')}${page}?attempt=1&uid=${uid}`,
    workload: { cluster, namespace, name, uid },
  };
}

/** The answer to a request. `actions` is empty unless the backend sealed an approval. */
export function toApprovalView({
  workload,
  gate,
  dossier,
  proposal,
  portalUrl,
  isLost = false,
  haveActionsEnded = false,
  ...interruption
}: Interruption & {
  workload: WorkloadDetail;
  gate: GateView | undefined;
  dossier: Dossier | undefined;
  /** As the client submitted it. */
  proposal: Proposal | undefined;
  portalUrl: string;
  /** True if the request's actions ended before any deletion. One that ends later must not undo the revocation. */
  haveActionsEnded?: boolean;
  /** True if the database no longer has the request. */
  isLost?: boolean;
}): Approval {
  const decided = gate
    ? getStatusFromGate(gate, dossier)
    : getStatusBeforeGate(workload);
  const wasApproved = decided.state === 'Approved';
  const approved = wasApproved && dossier ? dossier : undefined;
  const approvedActions = toApprovedActionViews(approved, workload);
  // Nothing is left to revoke, and a client that read `Failed` would ask for the same work again.
  const survivesDeletion =
    haveActionsEnded && isCarriedOut({ ...decided, actions: approvedActions });
  const stop = describeStop(workload, interruption, survivesDeletion);
  const failure = isLost
    ? LOST_REQUEST_ADVICE
    : findOverridingFailure(decided, workload, stop);
  const { state, message } = failure
    ? ({ state: 'Failed', message: failure } as const)
    : decided;
  const isApproved = state === 'Approved';
  const { by = [], comment, selection } = gate?.outcome ?? {};
  const isEnded = hasRunEnded(workload);
  const actions = approvedActions.filter(
    ({ use }) => isApproved || use !== undefined,
  );
  const early = toEarlyActionViews(dossier, { isEnded });
  const excluded = (approved?.actions ?? [])
    .filter(
      ({ proposed, effective }) =>
        !effective || selection?.excluded?.includes(proposed.id),
    )
    .map(({ proposed }) => proposed.id);
  const denials = listDenialReasons(gate, dossier);
  // Whoever reads only the message must not think that nothing happened.
  const ran = wasApproved
    ? describeResults(actions, isApproved)
    : !isUndecided({ state }) && describeEarlyActions(dossier?.actionRecords);
  return {
    ...toAskedApproval(workload, portalUrl),
    title: workload.objective,
    state,
    message: ran ? `${message.replace(/\.$/, '')}. ${ran}` : message,
    mayProceed:
      isApproved &&
      excluded.length === 0 &&
      actions.every(
        ({ isEdited, result }) =>
          !isEdited && (result === undefined || result.state === 'done'),
      ),
    isStopped: stop !== undefined,
    isEnded: isEnded && !hasResult({ actions, early }, ['running']),
    ...(gate && { deadline: gate.deadline }),
    ...(proposal && { proposal }),
    ...(gate && state === 'Waiting'
      ? {
          policyReasons: [...new Set([...denials, ...listPolicyReasons(gate)])],
        }
      : denials.length > 0 && { policyReasons: denials }),
    by: gate?.state === 'Waiting' ? [] : by,
    ...(comment && { comment }),
    comments: (gate?.decisions ?? []).flatMap(decision =>
      decision.comment ? { by: decision.by, text: decision.comment } : [],
    ),
    actions,
    excluded,
    ...(early.length > 0 && { early }),
    ...(state === 'SentBack' && { changes: selection ?? {} }),
    answers: (isApproved && selection?.answers) || {},
  };
}

/** The answer while the admission check holds the request. */
export function toHeldApproval(approval: Approval, why: string): Approval {
  return {
    ...approval,
    message: `${approval.message.replace(/\.$/, '')}. ${why}`,
    isHeld: true,
    mayProceed: false,
    isEnded: false,
    // Some clients check only `state`, and then do what these say. Earlier scaffolder modules refuse an empty list.
    actions: [],
    answers: {},
  };
}

export function isUndecided({ state }: Pick<Approval, 'state'>): boolean {
  return state === 'Pending' || state === 'Waiting';
}

/** True if the backend runs an action of the request. With `states`, only actions in one of them count. */
export function hasResult(
  { actions, early = [] }: Pick<Approval, 'actions' | 'early'>,
  states?: ReadonlyArray<PortalResult['state']>,
): boolean {
  return [...actions, ...early].some(
    ({ result }) => result && (states?.includes(result.state) ?? true),
  );
}

/** True if the backend has done everything that was approved, so that the approval permits the caller nothing more. */
export function isCarriedOut({
  state,
  actions,
}: Pick<Approval, 'state' | 'actions'>): boolean {
  return (
    state === 'Approved' &&
    actions.length > 0 &&
    actions.every(({ result }) => result?.state === 'done')
  );
}

function describeStop(
  { conditions }: WorkloadDetail,
  { stop, deletion }: Interruption,
  survivesDeletion: boolean,
): string | undefined {
  const stopped = conditions.find(
    ({ reason = '', message = '' }) =>
      STOP_REASONS.includes(reason) ||
      // Argo's message after `argo stop`.
      (reason === 'RunFailed' && message.includes('Stopped with strategy')),
  );
  if (survivesDeletion) return stop ?? stopped?.message;
  return stop ?? deletion ?? (stopped ?? conditions.find(isDeletion))?.message;
}

function isDeletion({ reason = '' }: { reason?: string }): boolean {
  return DELETION_REASONS.includes(reason);
}

/** Why the state of the gate no longer counts. */
function findOverridingFailure(
  { state }: ApprovalStatus,
  { phase, conditions, message = 'The run failed' }: WorkloadDetail,
  stop: string | undefined,
): string | undefined {
  if (DECLINED_STATES.includes(state)) return undefined;
  if (stop !== undefined) return stop;
  const hasFailed = phase === 'Failed' && !conditions.some(isDeletion);
  return state === 'Approved' && hasFailed ? message : undefined;
}

function toApprovedActionViews(
  dossier: Dossier | undefined,
  { phase }: WorkloadDetail,
): Approval['actions'] {
  const isEnded = isFinalPhase(phase);
  // A run only completes after its actions, so a missing record was lost.
  const isRecordLost =
    phase === 'Completed' || dossier?.actionRecords === undefined;
  const unrecorded = isRecordLost ? 'perhapsDone' : 'notDone';
  return (dossier?.actions ?? []).flatMap(({ proposed, effective }) => {
    if (!effective) return [];
    const isEdited =
      canonicalJson(effective.parameters ?? {}) !==
      canonicalJson(proposed.parameters ?? {});
    if (effective.use === undefined) return { ...effective, isEdited };
    const { schema: _schema, ...action } = effective;
    const item = dossier?.actionRecords?.find(
      record => record.action.id === effective.id,
    );
    const result: PortalResult = item
      ? toPortalResult(item, { isEnded })
      : { state: isEnded ? unrecorded : 'queued' };
    return { ...action, isEdited, result };
  });
}

function toEarlyActionViews(
  dossier: Dossier | undefined,
  run: { isEnded: boolean },
): Approval['actions'] {
  return listStartedEarlyActions(dossier?.actionRecords).flatMap(item => {
    const proposed = dossier?.actions[item.index]?.proposed;
    if (!proposed) return [];
    const { schema: _schema, ...action } = proposed;
    return { ...action, isEdited: false, result: toPortalResult(item, run) };
  });
}

/** After a stop, names the actions that had started. Otherwise, names those that went wrong. */
function describeResults(
  actions: Approval['actions'],
  isApproved: boolean,
): string | undefined {
  const labels: Partial<Record<PortalResult['state'], string>> = {
    failed: 'failed',
    perhapsDone: 'has an unknown outcome',
    ...(!isApproved && { done: 'is done', running: 'is still running' }),
  };
  const named = actions.flatMap(({ title, result }) => {
    const label = result && labels[result.state];
    return label ? `“${truncate(title, 120)}” ${label}` : [];
  });
  const more = named.length - MAX_NAMED_ACTIONS;
  if (named.length === 0)
    return isApproved || actions.length === 0
      ? undefined
      : 'The backend had started no action';
  const list = named.slice(0, MAX_NAMED_ACTIONS).join(', ');
  return more > 0 ? `${list}, and ${more} more` : list;
}

/** Why the policy denies the proposal, single actions or the final selection. */
function listDenialReasons(
  gate: GateView | undefined,
  dossier: Dossier | undefined,
): string[] {
  const { verdict, reasons = [], deniedEdit } = gate?.policy ?? {};
  const ofActions = (dossier?.actions ?? []).flatMap(action =>
    action.verdict === 'deny' ? (action.reason ?? []) : [],
  );
  const messages = (verdict === 'deny' ? reasons : ofActions).map(
    ({ message }) => message,
  );
  return [...new Set([...(deniedEdit ? [deniedEdit] : []), ...messages])];
}

function listPolicyReasons({ terms, policy }: GateView): string[] {
  const { reasons = [] } = policy ?? {};
  if (terms.mode !== 'Manual') return reasons.map(({ message }) => message);
  return [
    'The mode is Manual, so approval is always required',
    ...reasons
      .filter(
        reason =>
          reason.code === UNCONFIRMED_POLICY_CODE || isPolicyError(reason),
      )
      .map(({ message }) => message),
  ];
}

function getStatusBeforeGate({
  phase,
  message,
}: WorkloadDetail): ApprovalStatus {
  return isFinalPhase(phase)
    ? { state: 'Failed', message: message ?? 'The request failed' }
    : { state: 'Pending', message: message ?? 'The gate opens in a moment' };
}

function getStatusFromGate(
  gate: GateView,
  dossier: Dossier | undefined,
): ApprovalStatus {
  const { state, outcome, policy, terms, missing, problem } = gate;
  if (state === 'Waiting') {
    const needsPeople =
      !outcome &&
      missing.length > 0 &&
      (policy?.verdict === 'review' ||
        policy?.deniedEdit !== undefined ||
        (policy !== undefined && terms.mode === 'Manual'));
    const denial =
      policy?.verdict === 'deny'
        ? describeDeniedProposal(policy)
        : policy?.deniedEdit;
    return needsPeople
      ? {
          state,
          message:
            problem ??
            denial ??
            gate.nobodyLeft ??
            `The request still needs ${missing.join(' and ')}`,
        }
      : { state: 'Pending', message: 'The request is being evaluated' };
  }
  const message = gateEndText(gate, {
    person: ref => ref,
    time: time => timeText(time, 'UTC'),
  });
  if (state === 'TimedOut') return { state: 'Expired', message };
  if (state === 'Rejected')
    return {
      state: gate.standing === 'SentBack' ? gate.standing : state,
      message,
    };
  if (state !== 'Approved') return { state: 'Failed', message };
  if (outcome?.state !== state)
    return {
      state: 'Failed',
      message:
        "This approval wasn't recorded by Backstage, or its integrity key was removed",
    };
  return dossier?.proposal
    ? { state, message }
    : { state: 'Failed', message: "The approved proposal can't be read" };
}
