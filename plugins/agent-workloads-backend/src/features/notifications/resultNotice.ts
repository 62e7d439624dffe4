import {
  gateEndText,
  taskPath,
  timeText,
  waitingTaskOf,
  type ShownState,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { digestOf } from '../../core/domain/digest';
import { deadlineNow } from '../../core/domain/gate/deadlines';
import { POLICY, standingVotes } from '../../core/domain/gate/judgeGate';
import { readSelection } from '../../core/domain/gate/selection';
import {
  earlyWords,
  type GateWork,
} from '../../core/domain/portalActions/work';
import { standingOf } from '../../core/domain/workload/standing';
import type { AttemptRecord } from '../../core/storage/history/History';
import {
  linkTo,
  pageOf,
  scopeOf,
  titled,
  TOPICS,
  type NameOf,
  type Notice,
  type Payload,
} from './notices';

/** People still look at the page of a run that ends sooner. */
const LONG_MS = 60_000;

/** Words for how a run ended, if the state does not say it. */
const ENDS: Partial<Record<ShownState, string>> = {
  Differs: 'Check the results',
  NothingFound: 'Nothing found',
};

/** Backstage shows a green tick beside what is normal. */
const END_SEVERITIES: Partial<Record<ShownState, Payload['severity']>> = {
  Completed: 'normal',
  Stopped: 'low',
};

/** For a run of a schedule: the run before it that ended by itself, if there is one. */
export interface Series {
  before?: AttemptRecord;
}

/** `work` has the actions that the portal ran at the gates. */
type EndingRun = AttemptRecord & { work?: readonly GateWork[] };

const hasWork = ({ work = [] }: EndingRun) =>
  work.some(({ items }) => items.length > 0);

function shownOf({ status, phase }: AttemptRecord): ShownState {
  const { state, standing = state } = standingOf({ ...status, phase });
  return standing;
}

/** A schedule may find nothing every night. */
const hasFailed = (run: AttemptRecord) =>
  !['Completed', 'NothingFound'].includes(shownOf(run));

/** A schedule tells only of its first failure, and of the next success. */
const isTurn = (run: AttemptRecord, { before }: Series) =>
  hasFailed(run) !== (before !== undefined && hasFailed(before));

const isOfPeople = ({ resolution }: WorkloadGate) =>
  (resolution?.by ?? []).some(by => by !== POLICY);

/** The news for the requester: how a gate ended, and then how the run did. Undefined if they need none. */
export function resultNotice(
  run: EndingRun,
  gates: readonly WorkloadGate[],
  timeZone: string,
  series?: Series,
): Notice | undefined {
  const [gate] = gates
    .filter(({ state }) => !['Waiting', 'Cancelled'].includes(state))
    .filter(
      each =>
        each.state !== 'Approved' || !each.resolution?.by.includes(POLICY),
    )
    .sort((a, b) => (b.resolvedAt ?? '').localeCompare(a.resolvedAt ?? ''));
  const scope = scopeOf(
    'run',
    run.workflow?.uid ??
      gate?.workflowUid ??
      `${run.workloadUid} ${run.attempt}`,
  );
  // A rejection already says that the run ends, and so does an approval that no step waits for.
  const saysEnd =
    gate &&
    (gate.state !== 'Approved' ||
      (!hasWork(run) && endsWith(run, gate) && shownOf(run) === 'Completed'));
  if (run.ended && !saysEnd)
    return isNews(run, gate, series)
      ? {
          scope,
          content: 'ended',
          payload: nameOf =>
            endPayload(run, nameOf, gate && endText(gate, timeZone, nameOf)),
        }
      : undefined;
  if (!gate) return undefined;
  const by = gate.resolution?.by ?? [];
  if (by.length === 1 && by[0] === run.requester) return undefined;
  if (series?.before && hasFailed(series.before) && !isOfPeople(gate))
    return undefined;
  // The next steps of a template need the rights of its requester, so the portal never selects Retry.
  const task =
    gate.state === 'Approved' &&
    waitingTaskOf(run.spec.orchestration.parameters);
  const { items } = run.work?.find(one => one.nodeId === gate.nodeId) ?? {};
  return {
    scope,
    content: digestOf([gate.nodeId, gate.state]).slice(-16),
    payload: nameOf => ({
      link: task ? taskPath(task) : linkTo(run, gate),
      topic: TOPICS.gateResult,
      severity: gate.state === 'Approved' ? 'normal' : 'high',
      title: titled(endWord(gate), run, gate),
      description: sentences([
        task && 'Approved. One click is left: Retry',
        gate.state !== 'Approved' && earlyWords(items),
        endText(gate, timeZone, nameOf),
      ]),
    }),
  };
}

/** Whether the requester hears of the end of a run. `approved` is the last gate at which people approved it. */
function isNews(
  run: EndingRun,
  approved: WorkloadGate | undefined,
  series: Series | undefined,
): boolean {
  const {
    status,
    requester,
    createdAt,
    startedAt = createdAt,
    finishedAt = startedAt,
  } = run;
  const shown = shownOf(run);
  if (shown === 'Stopped') {
    const by = status.stopRequest?.by;
    // Whoever deletes a workload leaves no name, and is often its requester.
    return by ? by !== requester : approved !== undefined;
  }
  if (wentAgainstApproval(run)) return true;
  if (series) return isTurn(run, series);
  const isLong = Date.parse(finishedAt) - Date.parse(startedAt) > LONG_MS;
  return (
    shown !== 'Completed' || isLong || approved !== undefined || hasWork(run)
  );
}

/** It replaces the notification about the approval, so it says that again. */
function endPayload(
  run: AttemptRecord,
  nameOf: NameOf,
  approval: string | undefined,
): Payload {
  const shown = shownOf(run);
  const stopper = shown === 'Stopped' && run.status.stopRequest?.by;
  return {
    link: pageOf(run),
    topic: TOPICS.runResult,
    severity: END_SEVERITIES[shown] ?? 'high',
    title: titled(ENDS[shown] ?? shown, run),
    description: sentences([
      stopper ? `Stopped by ${nameOf(stopper)}` : runText(run),
      approval,
    ]),
  };
}

/** True if no step follows the gate. */
function endsWith({ nodes }: AttemptRecord, { nodeId }: WorkloadGate): boolean {
  return nodes.some(({ id, children }) => id === nodeId && !children.length);
}

function endWord({ state, resolution }: WorkloadGate): string {
  if (resolution?.sentBack) return 'Sent back';
  return state === 'TimedOut' ? 'Expired' : state;
}

function endText(gate: WorkloadGate, timeZone: string, nameOf: NameOf): string {
  const { approvals } = standingVotes({
    ...gate,
    decisions: gate.decisions ?? [],
  });
  const end = gateEndText(
    {
      ...gate,
      deadline: deadlineNow(gate).toISOString(),
      outcome: gate.resolution,
      given: approvals.map(({ by }) => by),
    },
    { person: nameOf, time: time => timeText(time, timeZone) },
  );
  const { excluded = [], edited = {} } = readSelection(gate.resolution ?? {});
  const were = (count: number, what: string) =>
    count > 0 &&
    `${count} ${count === 1 ? 'action was' : 'actions were'} ${what}`;
  // A long comment is cut, so it comes last.
  return sentences([
    were(excluded.length, 'left out'),
    were(Object.keys(edited).length, 'changed'),
    end,
  ]);
}

function sentences(all: ReadonlyArray<string | false | undefined>): string {
  return all
    .flatMap(text => text || [])
    .reduce((text, next) => `${text.replace(/\.$/, '')}. ${next}`);
}

/** What a step did against the approval is in its own words, so only the page shows them. */
function runText(run: AttemptRecord): string {
  return wentAgainstApproval(run)
    ? 'The results differ from what was approved. The page of the run says more.'
    : run.status.message ?? run.phase;
}

function wentAgainstApproval({ status }: AttemptRecord): boolean {
  return (status.conditions ?? []).some(
    each => each.reason === 'ResultDiffers' && each.status === 'True',
  );
}
