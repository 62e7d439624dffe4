/**
 * `npm run test:sweep` plays every replay. After `--`:
 *
 * - `STORY/FAULT/CALL` plays those that match. Each part may end with `*` or be left out. A single replay prints its trace.
 * - `STORY/same-values/EVENT` compares a job story's gates with and without an event that changes no value.
 * - `--sample` plays a random sample, and `--seed N` repeats one.
 * - `--every-call` also plays the replays that are folded into others.
 * - `people-N` is the story that the seed N generates.
 * - `--part 2/4` plays the second of four parts of the selected replays.
 * - `--workers N` sets the number of processes.
 * - `--bail` ends at the first failure.
 */
import { fork } from 'node:child_process';
import { createHash, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { parseArgs } from 'node:util';
import { readPart, takePart } from '../../scripts/lib/parts';
import { WORKERS } from '../../scripts/lib/workers';
import { CHANGE_STORIES } from './changeStories';
import { compareGates } from './compareGates';
import { FAULTS } from './faults';
import { DEFAULT_SEEDS, generateStory } from './generateStory';
import { JOB_STORIES } from './jobStories';
import { formatTrace, planReplays, play, type Replay } from './play';
import { REPAIR_STORIES } from './repairStories';
import { SCHEDULE_STORIES } from './scheduleStories';
import { STORIES, type Story } from './stories';
import { COMPARISONS } from './variants';

const SAMPLE_SIZE = 420;
/** One story with each event that changes no value. Comparisons are so few that chance would rarely pick one. */
const IN_EVERY_SAMPLE = 'job-approved/same-values/';
const MAX_PRINTED_FAILURES = 20;

/** A replay with a fault, or a comparison, which has no call. */
type Entry = Pick<Replay, 'id'> & Partial<Pick<Replay, 'call'>>;

interface Result {
  id: string;
  label: string;
  violations: string[];
}

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    sample: { type: 'boolean' },
    seed: { type: 'string' },
    'every-call': { type: 'boolean' },
    part: { type: 'string' },
    bail: { type: 'boolean' },
    workers: { type: 'string', default: String(WORKERS) },
    worker: { type: 'boolean' },
  },
});

const everyCall = flags['every-call'] || /\/\d+$/.test(positionals[0] ?? '');

const patterns = positionals[0]?.split('/') ?? [];
const workerCount = Number(flags.workers);

const matches = (id: string) =>
  id.split('/').every((part, index) => {
    const pattern = patterns[index] ?? '*';
    return pattern.endsWith('*')
      ? part.startsWith(pattern.slice(0, -1))
      : part === pattern;
  });

function findStory(name: string): Story | undefined {
  const seed = /^people-(\d+)$/.exec(name)?.[1];
  return seed
    ? generateStory(Number(seed))
    : [
        ...STORIES,
        ...JOB_STORIES,
        ...REPAIR_STORIES,
        ...SCHEDULE_STORIES,
        ...CHANGE_STORIES,
      ].find(story => story.name === name);
}

async function plan() {
  const named = findStory(patterns[0] ?? '');
  const stories = named
    ? [named]
    : [
        ...STORIES,
        ...JOB_STORIES,
        ...REPAIR_STORIES,
        ...SCHEDULE_STORIES,
        ...DEFAULT_SEEDS.map(generateStory),
        ...CHANGE_STORIES,
      ];
  const plans = [];
  for (const story of stories.filter(({ name }) => matches(name)))
    plans.push({ story, ...(await planReplays(story, { everyCall })) });
  return plans;
}

async function judge(
  { id, call }: Entry,
  { trace = false } = {},
): Promise<Result> {
  const comparison = COMPARISONS.find(each => each.id === id);
  if (comparison) {
    const { world, violations } = await compareGates(comparison);
    if (trace) console.log(formatTrace(world));
    return { id, label: id, violations };
  }
  const [storyName = '', faultName] = id.split('/');
  const story = findStory(storyName);
  const fault = FAULTS.find(({ name }) => name === faultName);
  if (!story || !fault || !call) throw new Error(`There is no replay ${id}`);
  const { world, endings, violations } = await play(story, { fault, call });
  const { label } = world.network.calls[call.index] ?? {};
  // After any other fault, a different call may come first.
  if (fault.name === 'crash-after' && label !== call.label)
    violations.push(
      `the replay is not deterministic: call ${call.index} was ${label}`,
    );
  if (trace)
    console.log(
      formatTrace(world),
      JSON.stringify(endings),
      `\n${story.script ?? ''}`,
    );
  return { id, label: call.label, violations };
}

/** Plays the replays that it gets. */
async function work(): Promise<void> {
  process.on('message', async (entry: Entry) => {
    const result = await judge(entry);
    const { user, system } = process.cpuUsage();
    process.send?.({ result, cpuSeconds: (user + system) / 1e6 });
  });
  process.send?.('ready');
}

/** Returns the CPU time of the workers. `onResult` returns false to end early. */
async function playInWorkers(
  replays: Entry[],
  onResult: (result: Result) => boolean,
): Promise<number> {
  const queue = [...replays].reverse();
  const times = await Promise.all(
    Array.from({ length: workerCount }, async () => {
      const worker = fork(__filename, ['--worker']);
      const exit = new AbortController();
      worker.on('exit', code =>
        exit.abort(new Error(`A worker ended with ${code}`)),
      );
      const receive = async () => (await once(worker, 'message', exit))[0];
      let seconds = 0;
      await receive();
      for (let replay = queue.pop(); replay; replay = queue.pop()) {
        worker.send({ id: replay.id, call: replay.call });
        const { result, cpuSeconds } = await receive();
        seconds = cpuSeconds;
        if (!onResult(result)) queue.length = 0;
      }
      worker.kill();
      return seconds;
    }),
  );
  return times.reduce((sum, seconds) => sum + seconds);
}

function takeSample(entries: Entry[], seed: string): Entry[] {
  const fixed = entries.filter(({ id }) => id.startsWith(IN_EVERY_SAMPLE));
  const replays = entries
    .filter(entry => !fixed.includes(entry))
    .map(replay => ({
      replay,
      rank: createHash('sha256')
        .update(seed + replay.id)
        .digest('hex'),
    }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .map(({ replay }) => replay);
  return [...fixed, ...replays].slice(0, SAMPLE_SIZE);
}

function finish({ passed, failed }: { passed: number; failed: number }): void {
  // Exiting at once would cut off what a pipe hasn't taken yet.
  process.stdout.write(`${passed} passed, ${failed} failed\n`, () =>
    process.exit(failed > 0 ? 1 : 0),
  );
}

async function main(): Promise<void> {
  if (!Number.isInteger(workerCount) || workerCount < 1)
    throw new Error('--workers needs a whole number above 0');
  const part = readPart(flags.part);
  if (flags.part && flags.sample && flags.seed === undefined)
    throw new Error('The parts of a sample need the same --seed');
  const plans = await plan();
  const matching: Entry[] = [
    ...COMPARISONS,
    ...plans.flatMap(({ replays }) => replays),
  ].filter(({ id }) => matches(id));
  const seed = flags.seed ?? (flags.sample ? `${randomInt(1e6)}` : undefined);
  if (matching.length === 0)
    throw new Error(`No replay matches ${positionals[0]}`);
  const selected = seed === undefined ? matching : takeSample(matching, seed);
  const replays = takePart(selected, part);
  if (flags.part)
    console.log(
      `Part ${flags.part}: ${replays.length} of ${selected.length} replays`,
    );
  const table = Object.fromEntries(
    plans.map(({ story, calls }) => [
      story.name,
      { calls, replays: 0, failed: 0 },
    ]),
  );
  const total = { passed: 0, failed: 0 };
  const onResult = ({ id, label, violations }: Result) => {
    const counts = table[id.replace(/\/.*/, '')];
    if (counts) {
      counts.replays += 1;
      counts.failed += Number(violations.length > 0);
    }
    total[violations.length > 0 ? 'failed' : 'passed'] += 1;
    if (violations.length > 0 && total.failed <= MAX_PRINTED_FAILURES)
      console.log(
        [
          `FAILED at ${label.slice(0, 100)}`,
          ...violations,
          `npm run test:sweep -- ${id}`,
        ].join('\n  '),
      );
    return !flags.bail || total.failed === 0;
  };
  const [first] = replays;
  if (first && selected.length === 1)
    onResult(await judge(first, { trace: true }));
  else {
    const cpuSeconds = await playInWorkers(replays, onResult);
    console.table(table);
    console.log(
      `${Math.round(process.uptime())} s, and ${Math.round(
        cpuSeconds,
      )} s of CPU time in ${workerCount} workers`,
    );
  }
  if (seed !== undefined)
    console.log(
      `A sample with the seed ${seed}. To repeat it: npm run test:sweep -- --seed ${seed}`,
    );
  finish(total);
}

if (flags.worker) void work();
else
  main().catch((error: Error) => {
    // The sweep's own errors say all in their message. Others, such as a TypeError, need their stack.
    console.error(error.name === 'Error' ? error.message : error);
    finish({ passed: 0, failed: 1 });
  });
