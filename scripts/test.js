'use strict';
/**
 * `npm test`: runs the types, the plugins' tests and one browser journey. The last line is `N passed, N failed`.
 *
 *   --all            run every stage
 *   --rest           run what `npm test` leaves out, apart from the exhaustive tests and some variants, as CI does
 *   --changed[=REF]  run the stages that the changed files affect
 *   --only STAGE     run only this stage; can be repeated
 */
const { listChangedFiles } = require('./lib/changedFiles');
const { describeMissingPrograms } = require('./lib/prerequisites');
const { bold, durations, green, red, seconds } = require('./lib/progress');
const { counted, formatSlowestFiles } = require('./lib/reports');
const { describeSelection, selectTests } = require('./lib/selectTests');
const { readSettings } = require('./lib/settings');
const { onStopSignals } = require('./lib/signals');
const { PLAN, STAGES, contextFor } = require('./lib/stages');
const { readTestOptions } = require('./lib/testOptions');
const { prepare } = require('./lib/toolchain');

/** The tests' product and servers use ports from here, so that they can run beside `npm start`. */
const TEST_BASE = 23000;

/** The stages to run. With `--changed`, also what they leave out. */
function chooseTests({ stages, changedSince: base }) {
  if (base === undefined) return { stages };
  const files = listChangedFiles(base);
  const selection = selectTests(stages, files);
  console.log(bold(`Files that differ from ${base}: ${files.length}`));
  console.log(`${describeSelection(selection)}\n`);
  return { ...selection, changedFiles: selection.unknown ? undefined : files };
}

async function main() {
  const since = Date.now();
  const options = readTestOptions(process.argv.slice(2), Object.keys(STAGES));
  const { stages: names, leftOut, changedFiles } = chooseTests(options);
  for (const line of describeMissingPrograms(names)) console.warn(bold(line));
  const settings = readSettings();
  const abort = new AbortController();
  let product;
  onStopSignals(
    signal => abort.abort(new Error(`stopped by ${signal}`)),
    () => {
      product?.kill();
      process.exit(130);
    },
  );

  const tools = await prepare(settings, abort.signal);
  const shared = {
    settings,
    tools,
    leftOut,
    changedFiles,
    isRest: options.isRest,
    base: TEST_BASE,
    signal: abort.signal,
    onStart: started => {
      product = started;
    },
  };
  const total = { passed: 0, failed: 0 };
  const results = [];
  const inOrder = async chosen => {
    for (const name of chosen) {
      if (abort.signal.aborted) break;
      const result = await counted(name, say =>
        STAGES[name](contextFor(name, { ...shared, say })),
      );
      total.passed += result.passed;
      total.failed += result.failed;
      results.push(result);
    }
  };
  for (const lists of PLAN) {
    const chosen = lists.map(list => list.filter(name => names.includes(name)));
    await Promise.all(chosen.map(inOrder));
  }
  if (abort.signal.aborted) throw abort.signal.reason;
  console.log(formatSlowestFiles(results));
  console.log(`${durations()}\n${bold(`all stages in ${seconds(since)}`)}`);
  const line = `${total.passed} passed, ${total.failed} failed`;
  console.log(total.failed > 0 ? red(line) : green(line));
  process.exitCode = total.failed > 0 ? 1 : 0;
}

main().catch(error => {
  console.error(
    `${red('The tests did not run to their end.')}\n${error.message}`,
  );
  console.log('0 passed, 1 failed');
  process.exit(1);
});
