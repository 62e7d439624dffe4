import type { Ending, Event } from './events';
import type { Story } from './stories';

/** All that the checker knows of a replay. It isn't told which fault struck. */
export interface History {
  story: Story;
  events: readonly Event[];
  /** Undefined if the story didn't end. */
  endings: readonly Ending[] | undefined;
}

type Kind = Event['kind'];
type Invariant = (history: History) => Iterable<string>;

const select = <K extends Kind>(events: readonly Event[], ...kinds: K[]) =>
  events.filter((event): event is Event & { kind: K } =>
    kinds.includes(event.kind as K),
  );

const has = (events: readonly Event[], kind: Kind, fields: object = {}) =>
  select(events, kind).some(event =>
    Object.entries(fields).every(
      ([name, value]) => Reflect.get(event, name) === value,
    ),
  );

const before = (events: readonly Event[], event: Event) =>
  events.slice(0, events.indexOf(event));

const isStopped = (events: readonly Event[]) =>
  select(events, 'stopped').length > select(events, 'released').length;

const describe = (event: Event) =>
  ['kind', 'run', 'gate', 'action', 'by']
    .flatMap(name => Reflect.get(event, name) ?? [])
    .join(' ');

/** The events that let work go on which needs an approval. */
const listUses = (events: readonly Event[]) => [
  ...select(events, 'resumed', 'executed'),
  ...select(events, 'answered', 'webhook').filter(
    ({ approval }) => approval.mayProceed,
  ),
];

/** True if enough people had approved by then: at the gate that resumes, and otherwise at every gate. */
function isApprovedByPeople(
  { story, events }: History,
  use: ReturnType<typeof listUses>[number],
): boolean {
  const votes = select(before(events, use), 'voted').filter(
    ({ run }) => run === use.run,
  );
  const gates =
    use.kind === 'resumed'
      ? [use.gate]
      : story.tasks.filter(({ gate }) => gate).map(({ name }) => name);
  return gates.every(name => {
    const approvals = votes.filter(
      ({ gate, decision }) => gate === name && decision === 'approve',
    );
    return (
      new Set(approvals.map(({ by }) => by)).size >= (story.approvals ?? 1)
    );
  });
}

const isUnknown = ({ state }: Ending['results'][number]) =>
  state === 'perhapsDone';

const isLostRequest = (events: readonly Event[], { approval }: Ending) =>
  has(events, 'restored') &&
  approval?.state === 'Failed' &&
  approval.message.includes('restored from a backup');

const INVARIANTS: Record<string, Invariant> = {
  *'nothing runs unapproved'(history) {
    const { story, events } = history;
    for (const use of listUses(events)) {
      if (!story.autoApprovals && !isApprovedByPeople(history, use))
        yield `${describe(use)} without enough approvals`;
      if (has(events, 'voted', { run: use.run, decision: 'reject' }))
        yield `${describe(use)} despite a rejection`;
    }
    for (const { run, excluded = [] } of select(
      events,
      'voteAccepted',
      'voteRefused',
    ))
      for (const action of excluded)
        if (has(events, 'executed', { run, action }))
          yield `${run} executed the excluded ${action}`;
  },

  *'nothing runs twice'({ events }) {
    const all = select(events, 'launched', 'started', 'voted', 'executed').map(
      describe,
    );
    yield* all.filter((text, index) => all.indexOf(text) < index);
  },

  /** Nothing can hold back a call that was on its way when the stop was stored. */
  *'nothing runs after a stop'({ events }) {
    const approvals = select(events, 'voted').filter(
      ({ decision }) => decision === 'approve',
    );
    for (const event of [
      ...select(events, 'launched', 'started'),
      ...approvals,
      ...listUses(events),
    ]) {
      const past = before(events, event);
      // A long poll was sent long before its answer.
      const known = past.filter(
        ({ time }, index) =>
          index < event.sentAt ||
          (event.kind === 'answered' && time < event.time),
      );
      if (isStopped(past) && isStopped(known)) yield describe(event);
    }
  },

  *'no recorded vote is lost'({ events, endings }) {
    for (const vote of select(events, 'voted', 'voteAccepted')) {
      const { votes = [] } = endings?.find(({ run }) => run === vote.run) ?? {};
      const isKept = votes.some(
        ({ gate, by, decision }) =>
          gate === vote.gate && by === vote.by && decision === vote.decision,
      );
      if (endings && !isKept) yield describe(vote);
    }
  },

  *'no limit is exceeded'(history) {
    const { story, events } = history;
    const alone = new Set(
      listUses(events)
        .filter(use => !isApprovedByPeople(history, use))
        .map(({ run }) => run),
    );
    if (alone.size > (story.autoApprovals ?? Infinity))
      yield `the rule approved ${[...alone].join(' and ')}`;
    for (const start of select(events, 'started')) {
      const past = before(events, start);
      const running =
        select(past, 'started').length - select(past, 'finished').length;
      // Documented loss: after a restore, a batch's queued workloads all start.
      if (running >= (story.concurrency ?? Infinity) && !has(past, 'restored'))
        yield `${describe(start)} beside ${running} others`;
    }
  },

  *'callers are told the truth'({ events, endings = [] }) {
    for (const event of events) {
      const past = before(events, event);
      if (event.kind === 'launchAccepted' || event.kind === 'launchRefused') {
        if (
          has(past, 'launched', { run: event.run }) !==
          (event.kind === 'launchAccepted')
        )
          yield `${describe(event)}, but the cluster says otherwise`;
      } else if (event.kind === 'voteRefused') {
        const { run, gate, by } = event;
        if (has(past, 'voted', { run, gate, by }))
          yield `${describe(event)}, but it counts`;
      } else if (event.kind === 'executed' && isStopped(past)) {
        const answer = select(past, 'stopAnswered', 'released').at(-1);
        if (
          answer?.kind === 'stopAnswered' &&
          answer.stop.notStopped.length === 0
        )
          yield `${describe(event)}, which the stop didn't list`;
      }
    }
    const reports = [
      ...endings.flatMap(({ run, results }) =>
        results.map(result => ({ run, ...result })),
      ),
      ...[...select(events, 'answered', 'webhook'), ...endings].flatMap(
        ({ run, approval }) =>
          (approval?.actions ?? []).map(({ id, result }) => ({
            run,
            action: id,
            state: result?.state,
          })),
      ),
    ];
    for (const { run, action, state } of reports) {
      const hasRun = has(events, 'executed', { run, action });
      if (hasRun ? state === 'notDone' || state === 'failed' : state === 'done')
        yield `${action} of ${run} is ${state}, but it ${
          hasRun ? 'ran' : 'never ran'
        }`;
    }
  },

  *'every run settles'({ endings }) {
    if (!endings) yield 'the story did not end';
    for (const { run, state, results, approval } of endings ?? []) {
      if (!['Completed', 'Failed', 'Stopped'].includes(state))
        yield `${run} is ${state}`;
      if (approval?.isEnded === false) yield `the request ${run} has not ended`;
      for (const result of results)
        if (['queued', 'waiting', 'running'].includes(result.state))
          yield `${result.action} of ${run} is ${result.state}`;
    }
  },

  /** Doing nothing would satisfy all the others. */
  *'only documented losses'({ story, events, endings }) {
    if (!endings) return;
    const isRestored = has(events, 'restored');
    for (const run of Object.keys(story.expected))
      if (!endings.some(ending => ending.run === run))
        yield `${run} is missing`;
    for (const ending of endings) {
      const { run, approval } = ending;
      const summary = summarize(events, ending);
      if (
        summary !== story.expected[run] &&
        !isDocumentedLoss({ story, events, endings }, ending)
      )
        yield `${run} ended as "${summary}"`;
      if (
        ending.results.some(isUnknown) &&
        !isRestored &&
        !has(events, 'interrupted')
      )
        yield `${run} has an unknown outcome`;
      const isDelivered = select(events, 'webhook').some(
        sent => sent.run === run && sent.approval.isEnded,
      );
      if (approval && !isDelivered && !isLostRequest(events, ending))
        yield `${run} sent no last webhook`;
    }
  },
};

/** The rows of "What a database restore loses" and "Under a stop" in the guides. */
function isDocumentedLoss(
  { story, events, endings = [] }: History,
  ending: Ending,
): boolean {
  const { run, state, results } = ending;
  // The request fails with that reason, and sends no webhook.
  if (isLostRequest(events, ending)) return true;
  // Actions get an unknown outcome. That also happens to one whose replica crashed after claiming it.
  if (state === 'Completed' && results.some(isUnknown)) return true;
  if (story.autoApprovals && state !== 'Stopped') {
    // Any run may be the one that the rule approves. After a restore, it approves nothing more that day.
    const isUsedUp =
      has(events, 'restored') ||
      endings.some(other => other.state !== 'Failed');
    const isRejected = has(events, 'voted', { run, decision: 'reject' });
    return isRejected ? isUsedUp : has(events, 'executed', { run });
  }
  // Running, queued and pending runs are terminated, and queued actions are cancelled.
  return state === 'Stopped' && has(events, 'stopped');
}

/** The end of a run and its effects, as in a story's `expected`. */
export function summarize(
  events: readonly Event[],
  { run, state }: Ending,
): string {
  const executed = select(events, 'executed').filter(
    event => event.run === run,
  );
  return [state, ...executed.map(({ action }) => action)].join(' ');
}

/** Judges every replay. Returns the violations. */
export function check(history: History): string[] {
  return Object.entries(INVARIANTS).flatMap(([name, invariant]) =>
    [...new Set(invariant(history))].map(violation => `${name}: ${violation}`),
  );
}
