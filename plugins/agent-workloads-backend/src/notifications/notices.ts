import {
  addAmounts,
  formatMoney,
  gateEndText,
  timeText,
  type ShownState,
  type WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { digestOf } from '../domain/digest';
import { lastClaim } from '../domain/gate/claim';
import { deadlineNow } from '../domain/gate/deadlines';
import { runsIn, type Dossier } from '../domain/gate/dossier';
import { POLICY, standingVotes } from '../domain/gate/judgeGate';
import { isRunName } from '../domain/schedule/scheduledNames';
import { fit } from '../domain/text';
import { standingOf } from '../domain/workload/standing';
import type { AttemptRecord } from '../history/History';

type Payload = NotificationSendOptions['payload'];

/** Says what people call a person. */
export type NameOf = (ref: string) => string;

/** A notification. */
export interface Notice {
  scope: string;
  /** A word for what it says. Nobody gets the same content twice. */
  content: string;
  /** Only a notification that is sent needs the names. */
  payload(nameOf: NameOf): Payload;
}

/** People can turn off each topic. */
export const TOPICS = {
  waiting: 'gate-waiting',
  reminder: 'gate-reminder',
  gateResult: 'gate-result',
  runResult: 'run-result',
  environment: 'environment-given',
  removal: 'environment-removed',
};

const MAX_TITLE = 120;

/** Nobody needs a reminder of a gate that just opened. */
const SHORT_MS = 10 * 60_000;

/** One reminder for each deadline, when a fifth of the time is left. */
export function remindAt(
  gate: Pick<WorkloadGate, 'openedAt' | 'deadline' | 'escalation'>,
): Date | undefined {
  const end = deadlineNow(gate).getTime();
  const time = end - Date.parse(gate.escalation?.at ?? gate.openedAt);
  return time < SHORT_MS ? undefined : new Date(end - time / 5);
}

/** What to ask the approvers now. Undefined if the gate does not wait for people, or if they know. */
export function askNotice(
  run: AttemptRecord,
  gate: WorkloadGate,
  { content, now, timeZone }: { content?: string; now: Date; timeZone: string },
): ((dossier: Dossier) => Notice) | undefined {
  // Until the policy has answered, nobody knows if the gate needs people.
  const waits = gate.state === 'Waiting' && !gate.resolution && gate.policy;
  const [first, second] = gate.escalation
    ? ['escalated', 'escalated, reminded']
    : ['waiting', 'reminded'];
  const reminder = remindAt(gate);
  const next = reminder && now >= reminder ? second : first;
  if (!waits || content === second || content === next) return undefined;
  const reminds = content === first;
  const until = timeText(deadlineNow(gate), timeZone);
  const { requester } = gate.terms;
  return dossier => ({
    scope: gateScope(gate),
    content: next,
    payload: nameOf => ({
      link: linkTo(run, gate),
      topic: reminds ? TOPICS.reminder : TOPICS.waiting,
      severity: reminds ? 'high' : 'normal',
      // Backstage shows a green tick beside what is normal.
      icon: 'help',
      // It stays true when somebody has decided.
      title: titled(
        reminds ? 'Reminded you to decide' : 'Asked you to decide',
        run,
        gate,
      ),
      description: [
        // The page shows only the first 100 characters at once.
        `Decide by ${until}.`,
        dossier.proposal && proposalText(dossier),
        `Requested by ${
          requester ? nameOf(requester) : 'somebody outside the portal'
        }.`,
        verdictText(gate),
        `Workload ${run.name}, pipeline ${run.pipeline.name}.`,
      ]
        .filter(Boolean)
        .join(' '),
    }),
  });
}

/** Tells a person that somebody counts on them. Undefined if nobody asked for them. */
export function personalNotice(
  run: AttemptRecord,
  gate: WorkloadGate,
  timeZone: string,
): (Notice & { person: string; at: string }) | undefined {
  const asked = lastClaim(gate.decisions ?? []);
  const { assignee: person } = asked ?? {};
  if (!asked || !person || person === asked.by) return undefined;
  return {
    person,
    at: asked.at,
    scope: scopeOf('person', gate.workflowUid, gate.nodeId),
    content: asked.id,
    payload: nameOf => ({
      link: linkTo(run, gate),
      topic: TOPICS.waiting,
      severity: 'high',
      icon: 'help',
      title: titled(`${nameOf(asked.by)} asked you to decide`, run, gate),
      description: `Decide by ${timeText(
        deadlineNow(gate),
        timeZone,
      )}. Workload ${run.name}.`,
    }),
  };
}

/** Tells the requester that a gate waits for nobody. */
export function nobodyNotice(
  run: AttemptRecord,
  gate: WorkloadGate,
  timeZone: string,
): Notice {
  return {
    scope: gateScope(gate),
    content: 'nobody',
    payload: () => ({
      link: linkTo(run, gate),
      topic: TOPICS.gateResult,
      severity: 'high',
      title: titled('Nobody can decide', run, gate),
      description: `No approver is left until ${timeText(
        deadlineNow(gate),
        timeZone,
      )}. The page of the gate says why.`,
    }),
  };
}

const differs = ({ status: { conditions = [] } }: AttemptRecord): boolean =>
  conditions.some(
    ({ type, status }) => type === 'ResultDiffers' && status === 'True',
  );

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

/** A schedule finds nothing again and again, and nobody waits for it. */
const isScheduled = ({ name }: AttemptRecord): boolean =>
  isRunName(name.slice(0, name.lastIndexOf('-')), name);

/**
 * The news for the requester: how people decided, and then how the run ended. Undefined if only the policy decided, or the
 * requester. But who waits for a run must know if it found nothing.
 */
export function resultNotice(
  run: AttemptRecord,
  gates: readonly WorkloadGate[],
  timeZone: string,
): Notice | undefined {
  const { status, phase } = run;
  const { state: end, standing = end } = standingOf({ ...status, phase });
  const foundNothing = standing === 'NothingFound' && !isScheduled(run);
  const [gate] = gates
    .filter(
      ({ state, resolution }) =>
        !['Waiting', 'Cancelled'].includes(state) &&
        (foundNothing ||
          !(state === 'Approved' && resolution?.by.includes(POLICY))),
    )
    .sort((a, b) => (b.resolvedAt ?? '').localeCompare(a.resolvedAt ?? ''));
  if (!gate) return undefined;
  const scope = scopeOf('run', gate.workflowUid);
  // A rejection already says that the run ends, and so does an approval that no step waits for.
  if (
    run.ended &&
    gate.state === 'Approved' &&
    (foundNothing || !endsWith(run, gate))
  ) {
    const stopper = standing === 'Stopped' && status.stopRequest?.by;
    if (stopper === run.requester) return undefined;
    return {
      scope,
      content: 'ended',
      payload: nameOf => ({
        link: pageOf(run),
        topic: TOPICS.runResult,
        severity: END_SEVERITIES[standing] ?? 'high',
        title: titled(ENDS[standing] ?? standing, run),
        description: stopper ? `Stopped by ${nameOf(stopper)}` : runText(run),
      }),
    };
  }
  const by = gate.resolution?.by ?? [];
  if (by.length === 1 && by[0] === run.requester) return undefined;
  return {
    scope,
    content: digestOf([gate.nodeId, gate.state]).slice(-16),
    payload: nameOf => ({
      link: linkTo(run, gate),
      topic: TOPICS.gateResult,
      // Backstage shows a green tick beside what is normal.
      severity: gate.state === 'Approved' ? 'normal' : 'high',
      title: titled(endWord(gate), run, gate),
      description: endText(gate, timeZone, nameOf),
    }),
  };
}

/** True if no step follows the gate. */
function endsWith({ nodes }: AttemptRecord, { nodeId }: WorkloadGate): boolean {
  return nodes.some(({ id, children }) => id === nodeId && !children.length);
}

/** The scope of the notifications to a gate's approvers. */
export function gateScope({
  workflowUid,
  nodeId,
}: Pick<WorkloadGate, 'workflowUid' | 'nodeId'>): string {
  return scopeOf('gate', workflowUid, nodeId);
}

/** Node ids can be longer than a scope. */
export function scopeOf(kind: string, ...parts: string[]): string {
  return `${kind}:${digestOf(parts).slice(-32)}`;
}

function linkTo(run: AttemptRecord, { nodeId }: WorkloadGate): string {
  return pageOf(run, '/gate', { attempt: `${run.attempt}`, gate: nodeId });
}

/** People can open a notification long after another run got the same name. */
function pageOf(
  { cluster, namespace, name, workloadUid: uid }: AttemptRecord,
  tab = '',
  query: Record<string, string> = {},
): string {
  const page = `/agent-workloads/${cluster}/${namespace}/${name}${tab}`;
  return `${page}?${new URLSearchParams({ ...query, uid })}`;
}

/** If a run has several gates, the title of a notice about one ends with its name. */
function titled(
  what: string,
  { spec, status: { gates = [] } }: AttemptRecord,
  gate?: Pick<WorkloadGate, 'name'>,
): string {
  const where = gate && gates.length > 1 ? ` (${fit(gate.name, 40)})` : '';
  return `${fit(
    `${what}: ${spec.objective}`,
    MAX_TITLE - where.length,
  )}${where}`;
}

function endWord({ state, resolution }: WorkloadGate): string {
  if (resolution?.sentBack) return 'Sent back';
  return state === 'TimedOut' ? 'Expired' : state;
}

/** Everybody whose name a notification can have. */
export function peopleOf({ requester, status }: AttemptRecord): string[] {
  const decided = (status.gates ?? []).flatMap(({ decisions = [] }) =>
    decisions.map(({ by }) => by),
  );
  return [requester, status.stopRequest?.by, ...decided].flatMap(
    ref => ref ?? [],
  );
}

function endText(gate: WorkloadGate, timeZone: string, nameOf: NameOf): string {
  const { approvals } = standingVotes({
    ...gate,
    decisions: gate.decisions ?? [],
  });
  return gateEndText(
    {
      ...gate,
      deadline: deadlineNow(gate).toISOString(),
      outcome: gate.resolution,
      given: approvals.map(({ by }) => by),
    },
    { person: nameOf, time: time => timeText(time, timeZone) },
  );
}

/** What a step did against the approval is in its own words, so only the page shows them. */
function runText(run: AttemptRecord): string {
  const { status, phase } = run;
  return differs(run)
    ? 'The results differ from what was approved. The page of the run says more.'
    : status.message ?? phase;
}

/** Agents write titles and summaries. A mail from the portal must not carry their links, so it has only numbers. */
function proposalText(dossier: Dossier): string {
  const actions = runsIn(dossier);
  const { sums, unreadable } = addAmounts(actions);
  const total =
    unreadable > 0
      ? 'not every amount is readable'
      : sums.map(money => formatMoney(money, 'en')).join(' + ');
  const count = `Runs ${actions.length} ${
    actions.length === 1 ? 'action' : 'actions'
  }`;
  return total ? `${count} (${total}).` : `${count}.`;
}

function verdictText({ policy }: WorkloadGate): string | undefined {
  const [reason] = policy?.reasons ?? [];
  return reason && `The policy says: ${reason.message.replace(/\.$/, '')}.`;
}
