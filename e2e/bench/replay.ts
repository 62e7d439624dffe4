/** Measures how long it takes to judge 10,000 past gates with another policy. Compare the ratio to 100 gates. */
import type { PolicyInput } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RegoEngine, replayPolicy, type GateEvaluation } from './backend';
import { checkLimit } from './checkLimit';

const SIZES = [100, 10_000];
const ACTIONS = 10;
const PAGE = 200;
const TIME_LIMIT_MS = 60_000;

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

async function* pages(count: number) {
  for (let first = 0; first < count; first += PAGE)
    yield Array.from({ length: Math.min(PAGE, count - first) }, (_, place) =>
      aCase(first + place),
    );
}

async function main() {
  const rego = new RegoEngine({ timeoutMs: TIME_LIMIT_MS });
  const { signal } = new AbortController();
  const measure = async (count: number) => {
    const start = performance.now();
    const { gates } = await replayPolicy(
      rego,
      { name, text },
      pages(count),
      signal,
    );
    if (gates !== count) throw new Error(`${gates} gates were judged`);
    return performance.now() - start;
  };
  await measure(PAGE);
  const [reference = NaN, all = NaN] = [
    await measure(SIZES[0] ?? NaN),
    await measure(SIZES[1] ?? NaN),
  ];
  await rego.stop();
  console.log(
    `${SIZES.join(' and ')} gates: ${reference.toFixed(0)} ms and ${all.toFixed(
      0,
    )} ms, ${(all / reference).toFixed(0)} × the time for 100 × the gates`,
  );
  checkLimit(all, TIME_LIMIT_MS, 'ms');
}

void main();
