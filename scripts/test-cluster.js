'use strict';
/**
 * `npm run test:cluster`: starts a real Kubernetes with Argo and the services on this machine, tests the product on it,
 * and removes it again. The last line is `N passed, N failed`.
 *
 *   --core           run only the core set, as a pull request's checks do, by default with ARGO_CRDS=minimal
 *   --keep           use the running cluster if there is one, and keep it running
 *   --only FILTER    run only scenario files whose path contains FILTER
 *   --without TEXT   leave out files whose path contains TEXT
 *   --part 2/4       run the second of four parts of the selected files
 *   --can-run        only check whether this machine can run it: exit code 0 or 1
 */
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { parseArgs } = require('node:util');
const { assertPossible } = require('./lib/clusterMachine');
const { SUITES, runSuite, selectFiles } = require('./lib/clusterSuites');
const { MARK, differences, machineState } = require('./lib/machineState');
const { readPart } = require('./lib/parts');
const { bold, durations, green, red, seconds } = require('./lib/progress');
const { counted, formatSlowestFiles } = require('./lib/reports');
const { readSettings } = require('./lib/settings');
const { onStopSignals } = require('./lib/signals');
const {
  claimCluster,
  clusterDir,
  clusterDown,
  clusterUp,
  fetchTools,
  machineIsChanged,
} = require('./lib/testCluster');
const { prepare } = require('./lib/toolchain');

const USAGE =
  'Usage: npm run test:cluster -- [--core] [--keep] [--only FILTER]… [--without TEXT]… [--part N/COUNT] [--can-run]';

function readArguments(args) {
  try {
    const { values } = parseArgs({
      args,
      options: {
        only: { type: 'string', multiple: true, default: [] },
        without: { type: 'string', multiple: true, default: [] },
        part: { type: 'string' },
        core: { type: 'boolean', default: false },
        keep: { type: 'boolean', default: false },
        'can-run': { type: 'boolean', default: false },
      },
    });
    return values;
  } catch (error) {
    throw new Error(`${error.message}. ${USAGE}`);
  }
}

/** Waits for processes that end slowly, then compares the machine. */
async function nothingLeft(before) {
  const deadline = Date.now() + 10_000;
  for (;;) {
    const left = differences(before, machineState(clusterDir()));
    if (left.length === 0) return { passed: 1, failed: 0 };
    if (Date.now() > deadline) throw new Error(left.join('\n'));
    await new Promise(resolve => setTimeout(resolve, 500));
  }
}

/** Marks all processes of this run, and puts their temporary files into a folder that is removed with the run. */
function withMark(tools) {
  const scratch = fs.mkdtempSync(join(tmpdir(), 'agent-workloads-'));
  fs.chmodSync(scratch, 0o1777); // PostgreSQL runs as another user.
  const env = { ...tools.env, [MARK]: String(process.pid), TMPDIR: scratch };
  return { ...tools, env };
}

/** Removes a cluster from an earlier run, then records the state of the machine. */
async function startFromNothing(tools, signal) {
  await fetchTools({ tools, signal }); // Fetch nft first, because the check of the machine uses it.
  if (machineIsChanged()) await clusterDown({ tools, wipe: true });
  return machineState(clusterDir());
}

async function runSuites({ selected, settings, tools, signal }) {
  await clusterUp({ tools, signal });
  const results = [];
  for (const name of Object.keys(SUITES)) {
    const files = selected
      .filter(({ suite }) => suite === name)
      .map(({ file }) => file);
    if (files.length === 0) continue;
    signal.throwIfAborted();
    const shared = { settings, tools, signal };
    results.push(await counted(name, () => runSuite(name, shared, files)));
  }
  return results;
}

async function runAll({ keep, selected }, signal) {
  const settings = readSettings();
  const prepared = await prepare(settings, signal);
  const before = keep ? undefined : await startFromNothing(prepared, signal);
  // After the state was recorded, so that only processes of this run have the mark.
  await assertPossible();
  // A cluster that stays needs a folder for temporary files that stays too.
  const tools = keep ? prepared : withMark(prepared);
  let results = [];
  try {
    results = await runSuites({ selected, settings, tools, signal });
  } finally {
    if (!keep) {
      await clusterDown({ tools, wipe: true });
      fs.rmSync(tools.env.TMPDIR, { recursive: true, force: true });
    }
  }
  if (!keep) {
    results.push(
      await counted('nothing is left on the machine', () =>
        nothingLeft(before),
      ),
    );
  }
  return results;
}

async function main() {
  const since = Date.now();
  const options = readArguments(process.argv.slice(2));
  const selected = selectFiles({ ...options, part: readPart(options.part) });
  await assertPossible();
  if (options['can-run']) return;
  if (options.part)
    console.log(
      `Part ${options.part}: ${selected.map(({ file }) => file).join(', ')}`,
    );
  if (options.core) process.env.ARGO_CRDS ??= 'minimal';
  claimCluster();

  const abort = new AbortController();
  onStopSignals(
    signal => abort.abort(new Error(`stopped by ${signal}`)),
    () => process.exit(130),
  );
  const results = await runAll({ ...options, selected }, abort.signal);
  const sum = key => results.reduce((total, result) => total + result[key], 0);
  console.log(formatSlowestFiles(results));
  console.log(
    `${durations()}\n${bold(`the real cluster's tests in ${seconds(since)}`)}`,
  );
  const line = `${sum('passed')} passed, ${sum('failed')} failed`;
  console.log(sum('failed') > 0 ? red(line) : green(line));
  process.exitCode = sum('failed') > 0 ? 1 : 0;
}

main().catch(error => {
  console.error(
    `${red("The real cluster's tests did not run to their end.")}\n${
      error.message
    }`,
  );
  console.log('0 passed, 1 failed');
  process.exit(1);
});
