import {
  gateEndText,
  waitingTaskOf,
  type ShownGateState,
  type ShownState,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  describeEarlyActions,
  POLICY_ACTOR,
  type GateActions,
} from '../../core/domain/actions/actionRecords';
import { computeDigest } from '../../core/domain/digest';
import { getEffectiveVotes } from '../../core/domain/gate/evaluateGate';
import { readSelection } from '../../core/domain/gate/selection';
import {
  GATE_STATE_TITLES,
  findGateOutcome,
  getShownGateState,
} from '../../core/domain/gate/shownState';
import { getOriginalAttempt } from '../../core/domain/run/attempts';
import { getArchivedKind } from '../../core/domain/run/runKind';
import { isStartGate } from '../../core/domain/run/start/startGateId';
import { getProposalError } from '../../core/domain/workload/gates/invalidProposal';
import { computeStanding } from '../../core/domain/workload/standing';
import { EMERGENCY_STOP_PREFIX } from '../../core/domain/workload/storedStops';
import type { AttemptRecord } from '../../core/storage/history/records';
import type { Payload } from '../../core/wiring/NotificationSender';
import {
  buildGateLink,
  buildNotificationScope,
  buildWorkloadLink,
  formatNotificationTitle,
  type DisplayNameLookup,
  type NotificationDraft,
} from './gateNotifications';
import { toPublicReason, toPublicText } from './toPublicText';

/** If a run ends sooner, its requester is probably still watching its page. */
const LONG_RUN_THRESHOLD_MS = 60_000;

/** Titles for results whose state name is not self-explanatory. */
const RESULT_TITLES: Partial<Record<ShownState, string>> = {
  Differs: 'Check the outputs',
  NothingFound: 'Nothing found',
};

/** An answer may be no, but it is no failure. */
const PASSING_STATES: readonly ShownGateState[] = [
  'Approved',
  'Changed',
  'Answered',
];

/** Backstage shows a green tick for the severity `normal`. */
const RESULT_SEVERITIES: Partial<Record<ShownState, Payload['severity']>> = {
  Completed: 'normal',
  Stopped: 'low',
};

/** For a run of a schedule: the run before it that ended by itself, if there is one. */
export interface ScheduleHistory {
  before?: AttemptRecord;
}

/** `gateActions` has the actions that the action runner ran at the gates. */
type RunWithActions = AttemptRecord & { gateActions?: readonly GateActions[] };

const hasActionRecords = ({ gateActions = [] }: RunWithActions) =>
  gateActions.some(({ items }) => items.length > 0);

function getDisplayState({ status, phase }: AttemptRecord): ShownState {
  const { state, standing = state } = computeStanding({ ...status, phase });
  return standing;
}

/** A schedule may find nothing every night. */
const hasFailed = (run: AttemptRecord) =>
  !['Completed', 'NothingFound'].includes(getDisplayState(run));

/** A schedule notifies only about its first failure and the next success. */
const hasOutcomeChanged = (run: AttemptRecord, { before }: ScheduleHistory) =>
  hasFailed(run) !== (before !== undefined && hasFailed(before));

/** A retry has the Workflow of an earlier attempt, but a result of its own. */
const isRetry = ({ spec, status, attempt }: AttemptRecord) =>
  !spec.orchestration.workflowRef &&
  getOriginalAttempt({ ...status, attempt }) < attempt;

const isDecidedByPeople = ({ resolution }: WorkloadGate) =>
  (resolution?.by ?? []).some(by => by !== POLICY_ACTOR);

/** The notification for the requester: how a gate ended, and later how the run did. Undefined if none is needed. */
export function buildResultNotification(
  run: RunWithActions,
  gates: readonly WorkloadGate[],
  series?: ScheduleHistory,
): NotificationDraft | undefined {
  const start = gates.find(({ nodeId }) => isStartGate(nodeId));
  const [gate] = gates
    // A retry also lists the gates that an earlier attempt passed.
    .filter(({ openedAt }) => !start || openedAt >= start.openedAt)
    .filter(({ state }) => !['Waiting', 'Cancelled'].includes(state))
    .filter(
      candidate =>
        candidate.state !== 'Approved' ||
        !candidate.resolution?.by.includes(POLICY_ACTOR),
    )
    .sort((a, b) => (b.resolvedAt ?? '').localeCompare(a.resolvedAt ?? ''));
  const scope = buildNotificationScope(
    'run',
    run.workflow?.uid ??
      gate?.workflowUid ??
      `${run.workloadUid} ${run.attempt}`,
    ...(isRetry(run) ? [`${run.attempt}`] : []),
  );
  // A rejection already says that the run ends, and so does an approval that no step waits for.
  const impliesEnd =
    gate &&
    (!letsRunContinue(run, gate) ||
      (!hasActionRecords(run) &&
        isFinalStep(run, gate) &&
        getDisplayState(run) === 'Completed'));
  if (run.ended && !impliesEnd)
    return shouldNotifyRequester(run, gate, series)
      ? {
          scope,
          content: 'ended',
          payload: getName =>
            buildRunResultPayload(
              run,
              gates,
              getName,
              gate && describeGateResult(run, gate, getName),
            ),
        }
      : undefined;
  if (!gate) return undefined;
  const by = gate.resolution?.by ?? [];
  if (by.length === 1 && by[0] === run.requester) return undefined;
  if (series?.before && hasFailed(series.before) && !isDecidedByPeople(gate))
    return undefined;
  // The remaining steps of a template need its requester's permissions, so the backend never retries the task itself.
  const task =
    gate.state === 'Approved' &&
    waitingTaskOf(run.spec.orchestration.parameters);
  const { items } =
    run.gateActions?.find(actions => actions.nodeId === gate.nodeId) ?? {};
  const shown = getShownGateState(gate);
  return {
    scope,
    content: computeDigest([gate.nodeId, gate.state]).slice(-16),
    payload: getName => ({
      link: buildGateLink(run, gate),
      topic: 'gate-result',
      severity: PASSING_STATES.includes(shown) ? 'normal' : 'high',
      // Backstage would show a green tick, although the answer may be no.
      ...(shown === 'Answered' && { icon: 'chat' }),
      title: formatNotificationTitle(
        GATE_STATE_TITLES[shown] ?? shown,
        run,
        gate,
      ),
      description: joinSentences([
        task && 'Select Retry to continue your task',
        gate.state !== 'Approved' && describeEarlyActions(items),
        describeGateResult(run, gate, getName),
      ]),
    }),
  };
}

/** Whether to notify the requester that a run ended. `approved` is the last gate at which people approved it. */
function shouldNotifyRequester(
  run: RunWithActions,
  approved: WorkloadGate | undefined,
  series: ScheduleHistory | undefined,
): boolean {
  const {
    status,
    requester,
    createdAt,
    startedAt = createdAt,
    finishedAt = startedAt,
  } = run;
  const shown = getDisplayState(run);
  if (shown === 'Stopped') {
    const by = status.stopRequest?.by;
    // Its job is reported as failing if that keeps happening.
    if (by === `the schedule ${run.schedule}`) return false;
    // A deletion does not record who did it, and it is often the requester.
    return by ? by !== requester : approved !== undefined;
  }
  if (differsFromApproval(run)) return true;
  // The run before may only have been rejected, which says nothing about a broken agent.
  if (getProposalError(status))
    return !getProposalError(series?.before?.status ?? {});
  if (series) return hasOutcomeChanged(run, series);
  const isLong =
    Date.parse(finishedAt) - Date.parse(startedAt) > LONG_RUN_THRESHOLD_MS;
  return (
    shown !== 'Completed' ||
    isLong ||
    approved !== undefined ||
    hasActionRecords(run)
  );
}

/** Replaces the notification about the approval, so it repeats the approval. */
function buildRunResultPayload(
  run: AttemptRecord,
  gates: readonly WorkloadGate[],
  getName: DisplayNameLookup,
  approval: string | undefined,
): Payload {
  const shown = getDisplayState(run);
  const stopper = shown === 'Stopped' && run.status.stopRequest?.by;
  const { phase, status } = run;
  const outcome = findGateOutcome(computeStanding({ ...status, phase }), gates);
  const title = outcome ? GATE_STATE_TITLES[outcome] : RESULT_TITLES[shown];
  return {
    link: buildWorkloadLink(run),
    topic: 'run-result',
    severity: outcome ? 'high' : (RESULT_SEVERITIES[shown] ?? 'high'),
    title: formatNotificationTitle(title ?? shown, run),
    description: joinSentences([
      stopper ? describeStop(run, stopper, getName) : describeRunResult(run),
      approval,
    ]),
  };
}

function describeStop(
  { status: { message } }: AttemptRecord,
  by: string,
  getName: DisplayNameLookup,
): string {
  return message?.startsWith(EMERGENCY_STOP_PREFIX)
    ? message.replace(by, () => getName(by))
    : `Stopped by ${getName(by)}`;
}

/** In a connected namespace, a resume in Argo is an ordinary way to pass a gate. */
function letsRunContinue(run: AttemptRecord, { state }: WorkloadGate): boolean {
  return (
    state === 'Approved' ||
    state === 'Answered' ||
    (state === 'Bypassed' && getArchivedKind(run).allowsArgoCommands)
  );
}

/** True if no step follows the gate. */
function isFinalStep(
  { nodes }: AttemptRecord,
  { nodeId }: WorkloadGate,
): boolean {
  return nodes.some(({ id, children }) => id === nodeId && !children.length);
}

function describeGateResult(
  run: AttemptRecord,
  gate: WorkloadGate,
  getName: DisplayNameLookup,
): string {
  const { approvals } = getEffectiveVotes({
    ...gate,
    decisions: gate.decisions ?? [],
  });
  const standing = getShownGateState(gate);
  const end = gateEndText(
    {
      ...gate,
      standing,
      reason: gate.reason && toPublicReason(run, gate.reason),
      outcome: gate.resolution,
      given: approvals.map(({ by }) => by),
    },
    { person: getName, time: () => 'the deadline' },
  );
  if (standing === 'NothingApproved') return end;
  const { excluded = [], edited = {} } = readSelection(gate.resolution ?? {});
  const formatCount = (count: number, what: string) =>
    count > 0 &&
    `${count} ${count === 1 ? 'action was' : 'actions were'} ${what}`;
  // A long comment is cut, so it comes last.
  return joinSentences([
    formatCount(excluded.length, 'excluded'),
    formatCount(Object.keys(edited).length, 'edited'),
    end,
  ]);
}

function joinSentences(all: ReadonlyArray<string | false | undefined>): string {
  return all
    .flatMap(text => text || [])
    .reduce((text, next) => `${text.replace(/\.$/, '')}. ${next}`);
}

/** A step describes deviations from the approval in its own text, so only the run's page shows them. */
function describeRunResult(run: AttemptRecord): string {
  return differsFromApproval(run)
    ? 'The outputs differ from what was approved. Open the run for details.'
    : toPublicText(run, run.status.message ?? run.phase);
}

function differsFromApproval({ status }: AttemptRecord): boolean {
  return (status.conditions ?? []).some(
    condition =>
      condition.reason === 'ResultDiffers' && condition.status === 'True',
  );
}
