/** Measures how many gates suggested rules spare, in simulated histories or in a file. e2e/README.md has the format. */
import {
  countPauses,
  playHistory,
  RegoEngine,
  simulateHistory,
  type HistoryGate,
  type PlayResult,
} from './backend';
import { readHistory } from './readHistory';

const SEEDS = Number(process.env.SEEDS ?? 20);
const CHANCES = [0.02, 0.05];
const TARGETS = { refunds: 1 / 2, shell: 1 / 3 };

const percent = (part: number, whole: number) =>
  whole === 0 ? '-' : `${((100 * part) / whole).toFixed(1)}%`;

/** The 95% margin of the difference between the two rates, in actions. Teams are independent, and actions aren't. */
function computeMargin(results: readonly PlayResult[]): number {
  const [missed, passed] = results.reduce(
    ([a, b], one) => [a + one.wrongly - one.expected, b + one.passed],
    [0, 0],
  );
  const residuals = results.map(
    one => one.wrongly - one.expected - (missed / passed) * one.passed,
  );
  return 1.96 * Math.hypot(...residuals);
}

function summarize(results: readonly PlayResult[]) {
  const sum = (field: keyof PlayResult) =>
    results.reduce((total, result) => total + result[field], 0);
  const lowest = Math.min(...results.map(one => one.spared / one.gates));
  return {
    gates: sum('gates'),
    spared: percent(sum('spared'), sum('gates')),
    ...(results.length > 1 && { lowest: percent(lowest, 1) }),
    'spot checks': sum('spotChecks'),
    'actions passed': sum('passed'),
    wrongly: percent(sum('wrongly'), sum('passed')),
    'form said': percent(sum('expected'), sum('passed')),
    ...(results.length > 1 && {
      margin: percent(computeMargin(results), sum('passed')),
    }),
    'would reject': sum('unwanted'),
    'got through': `${sum('wrongly')} (${percent(
      sum('wrongly'),
      sum('unwanted'),
    )})`,
    rules: sum('rules'),
    paused: sum('paused'),
  };
}

async function playFile(rego: RegoEngine, path: string) {
  const results = new Map<string, PlayResult>();
  const pipelines: Map<string, HistoryGate[]> = readHistory(path);
  for (const [name, gates] of pipelines)
    results.set(name, await playHistory(rego, gates, name));
  const rows = [...results].map(([name, one]) => [name, summarize([one])]);
  console.table(Object.fromEntries(rows));
  if (rows.length > 1) console.table({ all: summarize([...results.values()]) });
}

async function playSimulated(rego: RegoEngine) {
  const rows: Record<string, object> = {};
  for (const agent of ['refunds', 'shell'] as const)
    for (const chance of CHANCES) {
      const name = `${agent}, ${chance * 100}% by chance`;
      console.log(`Playing ${SEEDS} histories: ${name}`);
      const results: PlayResult[] = [];
      for (let seed = 1; seed <= SEEDS; seed += 1) {
        const history = simulateHistory(agent, chance, seed);
        results.push(await playHistory(rego, history, `${seed}`));
      }
      const row = summarize(results);
      rows[name] = row;
      if (!(parseFloat(row.spared) >= 100 * TARGETS[agent]))
        process.exitCode = 1;
    }
  console.table(rows);
  const [jump, steady] = [countPauses(0.2, 300), countPauses(0.02, 500)];
  console.log(
    `Of 1,000 rules, ${jump} pause within 300 actions after a jump from 2% to 20%, and ${steady} within 500 at a steady 2%`,
  );
  if (jump < 900 || steady > 100) process.exitCode = 1;
}

const [path] = process.argv.slice(2);
const rego = new RegoEngine({ timeoutMs: 60_000 });
(path ? playFile(rego, path) : playSimulated(rego))
  .catch((error: Error) => {
    console.error(error.message);
    process.exitCode = 1;
  })
  .finally(() => rego.stop());
