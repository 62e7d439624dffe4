'use strict';
/** Reads how many tests passed and failed, and how long each file took, from the reports of the runners. */
const fs = require('node:fs');
const { join, relative } = require('node:path');
const { red, step } = require('./progress');
const { root } = require('./settings');

const SLOWEST_FILES = 15;

/** If the runner wrote a report, some tests failed. Without a report, the runner itself failed, so throw its error. */
async function withReport(name, { settings, run: runCommand }, start, read) {
  const report = join(settings.dataDir, 'reports', `${name}.json`);
  fs.rmSync(report, { force: true });
  fs.mkdirSync(join(report, '..'), { recursive: true });
  let failure;
  try {
    await start(report, runCommand);
  } catch (error) {
    failure = error;
  }
  if (!fs.existsSync(report)) {
    throw failure ?? new Error(`${name} wrote no report.`);
  }
  const result = read(JSON.parse(fs.readFileSync(report, 'utf8')));
  // E.g. a test file does not load, or an error happened outside the tests.
  if (failure && result.failed === 0) result.failed = 1;
  return { ...result, failure };
}

/** A batch of jestBatches.js has one `describe` for each file, with its path as the title. */
const fileDurations = ({ name, startTime, endTime, assertionResults }) =>
  name.includes('jest-batches')
    ? assertionResults.map(({ ancestorTitles: [file], duration }) => ({
        file,
        ms: duration ?? 0,
      }))
    : [{ file: relative(root, name), ms: endTime - startTime }];

/** Vitest writes the same format as Jest. */
const testCounts = report => ({
  passed: report.numPassedTests,
  durations: report.testResults.flatMap(fileDurations),
  skipped: report.testResults
    .flatMap(file => file.assertionResults)
    .filter(({ status }) => ['pending', 'skipped'].includes(status))
    .map(({ fullName }) => fullName.trim()),
  failed:
    report.numFailedTests +
    report.testResults.filter(
      file => file.status === 'failed' && file.assertionResults.length === 0,
    ).length,
});

const PLAYWRIGHT_FAILED = stats => stats.unexpected + stats.flaky;
const specDurations = ({ specs, suites = [] }) => [
  ...specs.flatMap(({ file, tests }) =>
    tests
      .flatMap(({ results }) => results)
      .map(({ duration }) => ({ file, ms: duration })),
  ),
  ...suites.flatMap(specDurations),
];
const playwrightCounts = ({ config, stats, errors, suites }) => ({
  passed: stats.expected,
  durations: suites.flatMap(specDurations).map(({ file, ms }) => ({
    file: relative(root, join(config.rootDir, file)),
    ms,
  })),
  failed: PLAYWRIGHT_FAILED(stats) + errors.length,
});

/** A table of the test files that took longest, from the results of {@link counted}. */
function formatSlowestFiles(results) {
  const byFile = new Map();
  for (const { file, ms } of results.flatMap(({ durations = [] }) => durations))
    byFile.set(file, (byFile.get(file) ?? 0) + ms);
  if (byFile.size === 0) return '';
  const rows = [...byFile]
    .sort(([, a], [, b]) => b - a)
    .slice(0, SLOWEST_FILES)
    .map(([file, ms]) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${file}`);
  return `\nSlowest test files:\n${rows.join('\n')}\n`;
}

/** Runs tests as a step. `work` gets a function that shows its progress. Prints every error and counts it as a failure. */
async function counted(label, work) {
  try {
    const {
      passed,
      failed,
      durations,
      skipped = [],
    } = await step(label, async say => {
      const counts = await work(say);
      if (counts.failed > 0) {
        const error = counts.failure ?? new Error(`${counts.failed} failed`);
        throw Object.assign(error, { counts });
      }
      if (counts.passed === 0) throw new Error('No test ran.');
      return counts;
    });
    console.log(`  ${passed} passed`);
    for (const name of skipped) console.log(`  skipped: ${name}`);
    return { passed, failed, durations };
  } catch (error) {
    const words = error.output
      ? `${error.output}\n${error.summary}`
      : error.message;
    console.error(`${red(`${label} failed:`)}\n${words}\n`);
    return error.counts ?? { passed: 0, failed: 1 };
  }
}

module.exports = {
  counted,
  formatSlowestFiles,
  playwrightCounts,
  testCounts,
  withReport,
};
