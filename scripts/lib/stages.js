'use strict';
/**
 * The stages of `npm test` in their order, fast checks first. Each returns `{passed, failed}`, and some the names of
 * `skipped` tests.
 */
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { join } = require('node:path');
const { run } = require('./commands');
const { EXHAUSTIVE_TAG, getNamePattern } = require('./exhaustiveTests');
const { ensureHostNode } = require('./hostNode');
const ProgressReporter = require('./jestProgress');
const { claimPlace, startProduct } = require('./product');
const { playwrightCounts, testCounts, withReport } = require('./reports');
const { NODE_OPTIONS, inRoot, readSettings } = require('./settings');
const { toolsFor } = require('./toolchain');
const { WORKERS } = require('./workers');

const ONE_PASSED = { passed: 1, failed: 0 };
const bin = name => inRoot('node_modules/.bin', name);

/** The arguments of Node.js that start the sweep. */
const SWEEP = ['--import', 'tsx', inRoot('e2e/sweep/start.ts')];

/** Counts a whole check as one test. */
const check =
  (...command) =>
  async ({ run: runCommand }) => {
    const [program, ...args] = command;
    await runCommand(program, args, { NODE_OPTIONS });
    return ONE_PASSED;
  };

/** A check that judges each file on its own. With `--changed`, `some` gets only the changed files that `pattern` matches. */
const checkFiles = (pattern, some, all) => context => {
  if (!context.changedFiles) return all(context);
  const files = context.changedFiles.filter(
    file => pattern.test(file) && fs.existsSync(inRoot(file)),
  );
  return files.length > 0 ? check(...some, ...files)(context) : ONE_PASSED;
};

let compiling;
/** Checks the types and writes the declarations, which other stages need too. The first stage does it for all. */
function compile({ run: runCommand }) {
  compiling ??= runCommand('npm', [
    ...['run', '--silent', 'tsc', '--'],
    // Several would check some files twice.
    ...['--checkers', '1'],
  ]);
  return compiling;
}

const withDeclarations = stage => async context => {
  await compile(context);
  return stage(context);
};

const vitest = (name, projects) => context =>
  withReport(
    name,
    context,
    (report, runCommand) =>
      runCommand(bin('vitest'), [
        ...[
          'run',
          `--maxWorkers=${WORKERS}`,
          '--reporter=default',
          '--reporter=json',
        ],
        `--outputFile.json=${report}`,
        ...(context.isRest
          ? [`--testNamePattern=${getNamePattern(false)}`]
          : []),
        ...[...projects, ...context.leftOut.map(project => `!${project}`)].map(
          project => `--project=${project}`,
        ),
      ]),
    testCounts,
  );

/** The plugins and the portal, with Backstage's own command. */
const jest = (name, isExhaustive) => context =>
  withReport(
    name,
    context,
    (report, runCommand) =>
      runCommand(
        bin('backstage-cli'),
        [
          ...['repo', 'test', `--maxWorkers=${WORKERS}`, '--silent'],
          ...['--config', inRoot('scripts/lib/jestBatches.js')],
          ...['--json', `--outputFile=${report}`],
          ...context.leftOut.map(
            folder =>
              `--ignoreProjects=${
                require(inRoot(folder, 'package.json')).name
              }`,
          ),
        ],
        { NODE_OPTIONS, AGENT_WORKLOADS_EXHAUSTIVE: isExhaustive ? '1' : '' },
      ),
    report => {
      const { skipped, ...counts } = testCounts(report);
      // Jest also reports the tests of the other stage as skipped.
      const isOwn = test => test.includes(EXHAUSTIVE_TAG) === isExhaustive;
      return { ...counts, skipped: skipped.filter(isOwn) };
    },
  );

/** The whole product with its own ports and data. Old data is removed first. */
const ownSettings = (name, { settings, base }) =>
  readSettings({
    AGENT_WORKLOADS_DATA_DIR: join(settings.dataDir, name),
    AGENT_WORKLOADS_PORT_BASE: String(base),
    AGENT_WORKLOADS_PORTAL_PORT: String(base + 8),
  });

function chromeProgram() {
  // Packages are installed only after this file loads.
  const { require: requireTypeScript } = require('tsx/cjs/api');
  const file = inRoot('packages/dev-cluster/src/services/chrome/findChrome.ts');
  return requireTypeScript(file, __filename).requireChrome();
}

/** Tests the whole product in Chrome. `filters` are Playwright's arguments that choose the tests. */
async function runPlaywright(name, filters, context) {
  const chrome = await chromeProgram();
  const settings = ownSettings(name, context);
  fs.rmSync(settings.dataDir, { recursive: true, force: true });
  await claimPlace(settings);
  const product = await startProduct({
    tools: context.tools,
    settings,
    // `npm run screenshots` shows what `npm start` has.
    ...(!process.env.DOCS_IMAGES && {
      example: false,
      configs: [inRoot('e2e/browser/app-config.yaml')],
    }),
    signal: context.signal,
    onDeath: failure => console.error(failure.message),
  });
  context.onStart(product);
  try {
    return await withReport(
      name,
      context,
      (report, runCommand) =>
        runCommand(
          bin('playwright'),
          [
            ...['test', '--config', inRoot('e2e/browser/playwright.config.ts')],
            ...filters,
          ],
          {
            PLAYWRIGHT_JSON_OUTPUT_NAME: report,
            PORTAL_URL: `http://localhost:${settings.portalPort}`,
            CHROME_PATH: chrome,
            SHOP_URL: product.cluster.endpoints.shop,
            KUBECONFIG: settings.kubeconfig,
          },
        ),
      playwrightCounts,
    );
  } finally {
    await product.stop();
    context.onStart(undefined);
  }
}

/** The tag of the test that scaffolds an environment, launches in it and approves. */
const JOURNEY_TAG = '@smoke';

const journey = context =>
  runPlaywright(
    'journey',
    ['--project=journeys', `--grep=${JOURNEY_TAG}`],
    context,
  );

function browser(context) {
  const { leftOut, isRest } = context;
  const filters = [];
  if (leftOut.includes('journeys')) filters.push('--project=pages');
  if (leftOut.includes('pages')) filters.push('--project=journeys');
  if (isRest) filters.push(`--grep-invert=${JOURNEY_TAG}|${EXHAUSTIVE_TAG}`);
  return runPlaywright('browser', filters, context);
}

/** Runs a command of the installer, which has the Node.js of somebody else's Backstage. */
async function runOnHostNode({ run: runCommand }, args) {
  const { node, env } = toolsFor(await ensureHostNode());
  return runCommand(node, args, { PATH: env.PATH, NODE_OPTIONS });
}

async function packages(context) {
  await runOnHostNode(context, [inRoot('scripts/pack.js')]);
  return ONE_PASSED;
}

/** Runs the tests of the scripts with Node's own test runner. */
async function scripts(context) {
  const folder = inRoot('scripts/test');
  const output = await context.run(context.tools.node, [
    '--test',
    '--test-reporter=tap',
    ...fs.readdirSync(folder).map(name => join(folder, name)),
  ]);
  const count = name =>
    output
      .matchAll(new RegExp(`^# ${name} (\\d+)$`, 'gm'))
      .reduce((sum, [, number]) => sum + Number(number), 0);
  const skipped = [...output.matchAll(/^\s*ok \d+ - (.*) # SKIP (.*)$/gm)].map(
    ([, name, reason]) => `${name} (${reason})`,
  );
  return { passed: count('pass'), failed: count('fail'), skipped };
}

/** Without a released commit, the check says why it can't compare. */
async function compatibility({ run: runCommand, tools }) {
  const program = inRoot('scripts/compatibility/check.js');
  const output = await runCommand(tools.node, [program]);
  const leftOut = output.startsWith('Left out');
  return { ...ONE_PASSED, skipped: leftOut ? [output.trim()] : [] };
}

/** A sample of `npm run test:sweep`. Its output has the seed, and the command that repeats each failure. */
async function sweep({ tools, run: runCommand }) {
  // Each commit gets another sample, but always the same, so that CI has the result that its author saw.
  const seed = spawnSync('git', ['rev-parse', '--short=12', 'HEAD^{tree}'], {
    cwd: inRoot('.'),
    encoding: 'utf8',
  });
  const output = await runCommand(tools.node, [
    ...SWEEP,
    '--sample',
    ...(seed.status === 0 ? [`--seed=${seed.stdout.trim()}`] : []),
    // It runs beside a suite.
    `--workers=${Math.ceil(WORKERS / 2)}`,
  ]);
  console.log(/^A sample with .*$/m.exec(output)?.[0]);
  return { passed: Number(/^(\d+) passed/m.exec(output)?.[1]), failed: 0 };
}

const STAGES = {
  types: withDeclarations(async () => ONE_PASSED),
  'host-types': check(
    'npm',
    ...['run', '--silent', 'tsc', '--', '--project', 'tsconfig.host.json'],
  ),
  packages: withDeclarations(packages),
  install: vitest('install', ['install']),
  generated: check(process.execPath, inRoot('scripts/generate.js'), '--check'),
  compatibility,
  'api-reports': withDeclarations(
    check(process.execPath, inRoot('scripts/api-reports.js'), '--check'),
  ),
  lint: checkFiles(
    /^(plugins|packages|e2e)\/.*\.[cm]?[jt]sx?$/,
    [bin('eslint')],
    check('npm', 'run', '--silent', 'lint'),
  ),
  imports: check(
    bin('depcruise'),
    ...['--config', '.dependency-cruiser.cjs', 'plugins', 'packages'],
  ),
  format: checkFiles(
    /./,
    [bin('prettier'), '--check', '--ignore-unknown'],
    check(bin('prettier'), '--check', '.'),
  ),
  scripts,
  upgrade: vitest('upgrade', ['upgrade']),
  tests: vitest('tests', ['!install', '!upgrade']),
  sweep,
  plugins: jest('plugins', false),
  exhaustive: jest('exhaustive', true),
  journey,
  browser,
};

/** Each of these keeps two cores busy, and has tests that time out if they must share them. */
const BUSY_SUITES = ['plugins', 'exhaustive', 'journey', 'browser'];
/** These often wait for a server, which leaves time for one check. */
const WAITING_SUITES = ['upgrade', 'tests'];
const CHECKS = Object.keys(STAGES).filter(
  name => ![...BUSY_SUITES, ...WAITING_SUITES].includes(name),
);

/** The order of the stages. The lists of one row run at the same time. */
const PLAN = [
  WORKERS > 1 ? [CHECKS, WAITING_SUITES] : [[...CHECKS, ...WAITING_SUITES]],
  [BUSY_SUITES],
];

/** The context of a stage. Its `run` writes the output of commands to `logs/test-<stage>.log`, and `leftOut` names the projects that it skips. */
function contextFor(name, shared) {
  const { settings, tools, signal, say, isRest, leftOut = [] } = shared;
  const variants = isRest ? { AGENT_WORKLOADS_FEWER_VARIANTS: '1' } : {};
  return {
    ...shared,
    leftOut: leftOut
      .filter(({ stage }) => stage === name)
      .map(({ project }) => project),
    run: (command, args, env = {}, cwd = undefined) =>
      run(command, args, {
        env: { ...tools.env, CI: '1', ...variants, ...env },
        ...(cwd && { cwd }),
        logFile: join(settings.logsDir, `test-${name}.log`),
        signal,
        onLine(line) {
          const progress = ProgressReporter.read(line);
          if (progress) say(progress);
        },
      }),
  };
}

module.exports = { PLAN, STAGES, SWEEP, contextFor };
