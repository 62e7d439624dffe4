/** Measures how long it takes to judge 10,000 past gates with another policy. The reference is the policy engine alone. */
import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RegoEngine, replayPolicy, type GateEvaluation } from './backend';
import { checkLimit } from './checkLimit';

const [WARM_UP, GATES] = [1_000, 10_000];
const ACTIONS = 10;
const PAGE = 200;
/** A replay passes a page to the engine in five calls. */
const GATES_PER_CALL = PAGE / 5;
/** As in `list` and `start`, whose cost for each item must not grow with their number either. */
const MAX_RATIO = 1.3;
const ENGINE = { timeoutMs: 60_000 };

const name = 'amount-limit.rego';
const text = readFileSync(
  join(__dirname, '../../examples/policies', name),
  'utf8',
);

function aCase(number: number): GateEvaluation {
  const actions = Array.from({ length: ACTIONS }, (_, place) => ({
    id: `T-${place}`,
    title: `Refund for order ${number}`,
    description: 'The parcel came two weeks late.',
    parameters: { amount: (number * place) % 200, currency: 'EUR' },
  }));
  return {
    workflowUid: `uid-${number}`,
    nodeId: 'gate',
    openedAt: '2026-12-01T11:00:00Z',
    at: '2026-12-01T12:00:00Z',
    by: [],
    rule: '',
    outcome: 'Approved',
    byPolicy: false,
    input: {
      workload: { name: `refunds-${number}` },
      gate: { name: 'gate', attempt: 1, terms: { mode: 'PolicyThenManual' } },
      now: { timeZone: 'UTC' },
      actions,
    } as unknown as PolicyInput,
    platform: { verdict: 'allow', reasons: [] },
  };
}

function aPage(first: number, length: number): GateEvaluation[] {
  return Array.from({ length }, (_, place) => aCase(first + place));
}

/** In milliseconds. The CPU time includes that of the engines' threads. */
function readClocks(): { wall: number; cpu: number } {
  const { user, system } = process.cpuUsage();
  return { wall: performance.now(), cpu: (user + system) / 1000 };
}

/** The reference runs between the pages, so that a busy machine slows both. It has its own engine, which a replay can't wear out. */
async function measure(rego: RegoEngine, alone: RegoEngine, count: number) {
  const { signal } = new AbortController();
  const policy = { name, text };
  const reference = { wall: 0, cpu: 0, gates: 0 };
  async function* pages() {
    for (let first = 0; first < count; first += PAGE) {
      yield aPage(first, PAGE);
      const before = readClocks();
      await alone.decideAll(policy, aPage(first, GATES_PER_CALL), signal);
      const after = readClocks();
      reference.wall += after.wall - before.wall;
      reference.cpu += after.cpu - before.cpu;
      reference.gates += GATES_PER_CALL;
    }
  }
  const start = readClocks();
  const { gates } = await replayPolicy(rego, policy, pages(), signal);
  const end = readClocks();
  if (gates !== count) throw new Error(`${gates} gates were judged`);
  return {
    seconds: (end.wall - start.wall - reference.wall) / 1000,
    cpuPerGate: (end.cpu - start.cpu - reference.cpu) / count,
    referencePerGate: reference.cpu / reference.gates,
  };
}

async function main() {
  const [rego, alone] = [new RegoEngine(ENGINE), new RegoEngine(ENGINE)];
  await measure(rego, alone, WARM_UP);
  const { seconds, cpuPerGate, referencePerGate } = await measure(
    rego,
    alone,
    GATES,
  );
  await Promise.all([rego.stop(), alone.stop()]);
  const ratio = cpuPerGate / referencePerGate;
  console.log(
    `${GATES} gates: ${seconds.toFixed(0)} s, and ${cpuPerGate.toFixed(
      2,
    )} ms of CPU for each`,
  );
  console.log(
    `  ${ratio.toFixed(2)} × the ${referencePerGate.toFixed(
      2,
    )} ms of the engine alone`,
  );
  checkLimit(ratio, MAX_RATIO, '×');
}

void main();
