import { isDeepStrictEqual } from 'node:util';
import { Admin } from './Admin';
import { check, summarize } from './check';
import type { Happening } from './events';
import { FAULTS, type Fault } from './faults';
import { People } from './People';
import type { Replica } from './Replica';
import { readEmptyDatabase } from './Sqlite';
import type { Story } from './stories';
import { VariantPeople } from './VariantPeople';
import { World } from './World';

export interface Replay {
  /** STORY/FAULT/CALL */
  id: string;
  story: Story;
  fault: Fault;
  call: { index: number; label: string };
}

const STORY_LIMIT_MS = 5 * 60_000;
/** People act between the backend's polls and Argo's turns. */
const OFFSET_MS = 250;
/** Time for whatever would still happen after the end. */
const EPILOGUE_MS = 3_000;
const DECISIVE_WRITES =
  /^(stops write|revocations write|scaffolder invoke|cluster changePolicies)/;

/** Plays a story, with at most one fault, and judges it. */
export async function play(
  story: Story,
  { fault, call }: Partial<Replay> = {},
) {
  const world = new World(story, await readEmptyDatabase());
  const people = story.variant
    ? new VariantPeople(world, story.variant)
    : new People(world);
  const { calls } = world.network;
  const struck = new Promise<void>(resolve => {
    if (!fault || !call) return resolve();
    world.network.trap = {
      index: call.index,
      when: fault.when ?? 'before',
      spring(replica) {
        world.note(`FAULT ${fault.name}`);
        world.recovery = fault.strike(world, replica as Replica, call.index);
        resolve(world.recovery);
      },
    };
    return undefined;
  });
  let callCount = 0;
  async function tell() {
    people.backUp();
    world.startReplica();
    await world.sleep(OFFSET_MS);
    await Promise.all([
      story.play(people, world.team, new Admin(world, people)),
      struck,
    ]);
    callCount = calls.length;
    await world.sleep(EPILOGUE_MS);
    return people.readEndings();
  }
  const errors: string[] = [];
  const endings = await world.run(tell(), STORY_LIMIT_MS).catch(error => {
    errors.push(`a caller got an unexpected answer: ${error.message}`);
    return undefined;
  });
  world.database.close();
  const violations = [
    ...errors,
    ...check({ story, events: world.events, endings }),
  ];
  return { world, endings, violations, calls: calls.slice(0, callCount) };
}

/** Plays a story without a fault, and lists its replays. With `everyCall`, it folds none. */
export async function planReplays(story: Story, { everyCall = false } = {}) {
  const { world, endings = [], violations, calls } = await play(story);
  const ends = Object.fromEntries(
    endings.map(ending => [ending.run, summarize(world.events, ending)]),
  );
  if (violations.length > 0 || !isDeepStrictEqual(ends, story.expected))
    throw new Error(
      `${formatTrace(world)}\n${
        story.name
      } fails without a fault. It ends with ${JSON.stringify(
        ends,
      )}\n${violations.join('\n')}`,
    );
  const idle = findIdlePolls(calls);
  const findTurns = story.hasAdmin ? findCallsOfChange : findTurningPoints;
  const turns = story.script ? findTurns(world) : undefined;
  for (const index of story.hasOperators ? listCallsOfRepair(world) : [])
    turns?.add(index);
  const replays = FAULTS.flatMap(fault => {
    const first =
      fault.backup === undefined
        ? 0
        : (world.backups[fault.backup]?.call ?? Infinity);
    return calls.flatMap((call, index): Replay[] => {
      // Argo and people act when the backend is idle, so the last call before that always counts.
      const isLast = calls[index + 1]?.time !== call.time;
      const isDistinct =
        !idle.has(index) &&
        (turns?.has(index) ?? true) &&
        (fault.dependsOn(call) || isLast);
      const id = `${story.name}/${fault.name}/${index}`;
      return index >= first && (everyCall || isDistinct)
        ? [{ id, story, fault, call: { index, label: call.label } }]
        : [];
    });
  });
  return { replays, calls: calls.length };
}

/**
 * A call is an idle poll if the backend writes nothing at that moment, and has made the same call since its last write.
 * Renewing the leader's Lease doesn't count as a write here.
 */
function findIdlePolls(calls: World['network']['calls']): Set<number> {
  const writes = calls.filter(
    ({ kind, label }) => kind === 'write' && !label.startsWith('leader'),
  );
  const busy = new Set(writes.map(({ time }) => time));
  const firstSeen = new Map<string, number>();
  const idle = new Set<number>();
  calls.forEach(({ label, time }, index) => {
    if (busy.has(time)) firstSeen.clear();
    else if (!firstSeen.has(label)) firstSeen.set(label, time);
    else if (firstSeen.get(label) !== time) idle.add(index);
  });
  return idle;
}

/**
 * Where faults strike in a generated story: at the decisive writes, at each moment's first write to the cluster, and at
 * the last call of those moments. The fixed stories cover the launch, and the calls in between.
 */
function findTurningPoints({
  network: { calls },
  backups,
}: World): Set<number> {
  const points = new Set<number>();
  let busyAt: number | undefined;
  calls.forEach(({ kind, label, time }, index) => {
    if (index < (backups[1]?.call ?? 0)) return;
    const isFirstWrite =
      time !== busyAt && kind === 'write' && label.startsWith('cluster');
    if (isFirstWrite || DECISIVE_WRITES.test(label)) {
      points.add(index);
      busyAt = time;
    }
    if (time === busyAt && calls[index + 1]?.time !== time) points.add(index);
  });
  return points;
}

/** The writes during an administrator's change, and its last call. Other stories cover what comes before and after. */
function findCallsOfChange({ network: { calls }, events }: World): Set<number> {
  const [start = 0, end = 0] = events
    .filter(({ kind }) => kind === 'changing' || kind === 'changed')
    .map(({ time }) => time);
  return new Set(
    calls.flatMap(({ kind, time }, index) => {
      const isLast = time === end && calls[index + 1]?.time !== time;
      return isLast || (kind === 'write' && start <= time && time <= end)
        ? [index]
        : [];
    }),
  );
}

/** The calls from an operator's request to the moment of its write. */
function listCallsOfRepair({ network: { calls }, events }: World): number[] {
  const [start = 0, end = 0] = events
    .filter(({ kind }) =>
      ['retrying', 'runningAgain', 'repaired'].includes(kind),
    )
    .map(({ time }) => time);
  return calls.flatMap(({ time }, index) =>
    start <= time && time <= end ? [index] : [],
  );
}

function formatNote(what: string | Happening): string {
  return typeof what === 'string'
    ? what
    : JSON.stringify(what, (key, value) =>
        key === 'approval'
          ? `${value.state}, mayProceed: ${value.mayProceed}, isEnded: ${value.isEnded}, ${value.message}`
          : value,
      );
}

/** Every call, with the events, answers and warnings between them. */
export function formatTrace({ network, notes }: World): string {
  const lines = network.calls.map(
    ({ time, host, label }, index) =>
      `${`${index}`.padStart(5)} ${(time / 1000).toFixed(3).padStart(8)} ${
        host.name
      } ${label.replaceAll('`', '').slice(0, 110)}`,
  );
  for (const { call, time, what } of [...notes].reverse())
    lines.splice(
      call,
      0,
      `${' '.repeat(15)}> ${time / 1000} ${formatNote(what).slice(0, 400)}`,
    );
  return lines.join('\n');
}
