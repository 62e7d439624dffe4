/**
 * `npm run test:sweep` plays every replay. After `--`:
 *
 * - `STORY/FAULT/CALL` plays those that match. Each part may be `*` or left out. A single replay prints its trace.
 * - `--sample` plays a random sample, and `--seed N` repeats one.
 * - `--every-call` also plays the replays that are folded into others.
 * - `--bail` ends at the first failure.
 */
import { fork } from 'node:child_process';
import { createHash, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { parseArgs } from 'node:util';
import { FAULTS } from './faults';
import { formatTrace, planReplays, play, type Replay } from './play';
import { STORIES } from './stories';

const WORKERS = 2;
const SAMPLE_SIZE = 500;
const MAX_PRINTED_FAILURES = 20;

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
    bail: { type: 'boolean' },
    worker: { type: 'boolean' },
  },
});

const everyCall = flags['every-call'] || /\/\d+$/.test(positionals[0] ?? '');

const matches = (id: string) =>
  id
    .split('/')
    .every((part, index) =>
      [part, '*', undefined].includes(positionals[0]?.split('/')[index]),
    );

async function plan() {
  const plans = [];
  for (const story of STORIES.filter(({ name }) => matches(name)))
    plans.push({ story, ...(await planReplays(story, { everyCall })) });
  return plans;
}

async function judge(replay: Replay, { trace = false } = {}): Promise<Result> {
  const { id, story, fault, call } = replay;
  const { world, endings, violations } = await play(story, replay);
  const { label } = world.network.calls[call.index] ?? {};
  // After any other fault, a different call may come first.
  if (fault.name === 'crash-after' && label !== call.label)
    violations.push(
      `the replay is not deterministic: call ${call.index} was ${label}`,
    );
  if (trace) console.log(formatTrace(world), JSON.stringify(endings));
  return { id, label: call.label, violations };
}

/** Plays the replays whose ids it gets. */
async function work(): Promise<void> {
  const all = (await plan()).flatMap(({ replays }) => replays);
  const byId = new Map(all.map(replay => [replay.id, replay]));
  process.on('message', async (id: string) => {
    const replay = byId.get(id);
    if (!replay) throw new Error(`The recordings differ: there is no ${id}`);
    const result = await judge(replay);
    const { user, system } = process.cpuUsage();
    process.send?.({ result, cpuSeconds: (user + system) / 1e6 });
  });
  process.send?.('ready');
}

/** Returns the CPU time of the workers. `onResult` returns false to end early. */
async function playInWorkers(
  ids: string[],
  onResult: (result: Result) => boolean,
): Promise<number> {
  const queue = [...ids].reverse();
  const times = await Promise.all(
    Array.from({ length: WORKERS }, async () => {
      const worker = fork(__filename, ['--worker', ...process.argv.slice(2)]);
      const exit = new AbortController();
      worker.on('exit', code =>
        exit.abort(new Error(`A worker ended with ${code}`)),
      );
      const receive = async () => (await once(worker, 'message', exit))[0];
      let seconds = 0;
      await receive();
      for (let id = queue.pop(); id; id = queue.pop()) {
        worker.send(id);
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

function takeSample(replays: Replay[], seed: string): Replay[] {
  return replays
    .map(replay => ({
      replay,
      rank: createHash('sha256')
        .update(seed + replay.id)
        .digest('hex'),
    }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .slice(0, SAMPLE_SIZE)
    .map(({ replay }) => replay);
}

async function main(): Promise<void> {
  const plans = await plan();
  const matching = plans
    .flatMap(({ replays }) => replays)
    .filter(({ id }) => matches(id));
  const seed = flags.seed ?? (flags.sample ? `${randomInt(1e6)}` : undefined);
  const replays = seed === undefined ? matching : takeSample(matching, seed);
  const [first] = replays;
  if (!first) throw new Error(`No replay matches ${positionals[0]}`);
  const table: Record<string, Record<string, number>> = {
    'recorded calls': Object.fromEntries(
      plans.map(({ story, calls }) => [story.name, calls]),
    ),
    ...Object.fromEntries(FAULTS.map(({ name }) => [name, {}])),
    replays: {},
  };
  const total = { passed: 0, failed: 0 };
  const onResult = ({ id, label, violations }: Result) => {
    const [story = '', fault = ''] = id.split('/');
    for (const counts of [table[fault], table.replays])
      for (const column of [story, 'all'])
        if (counts) counts[column] = (counts[column] ?? 0) + 1;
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
  if (replays.length === 1) onResult(await judge(first, { trace: true }));
  else {
    const cpuSeconds = await playInWorkers(
      replays.map(({ id }) => id),
      onResult,
    );
    console.table(table);
    console.log(
      `${Math.round(process.uptime())} s, and ${Math.round(
        cpuSeconds,
      )} s of CPU time in ${WORKERS} workers`,
    );
  }
  if (seed !== undefined)
    console.log(
      `A sample with the seed ${seed}. To repeat it: npm run test:sweep -- --seed ${seed}`,
    );
  // Exiting at once would cut off what a pipe hasn't taken yet.
  process.stdout.write(`${total.passed} passed, ${total.failed} failed\n`, () =>
    process.exit(total.failed > 0 ? 1 : 0),
  );
}

void (flags.worker ? work() : main());
