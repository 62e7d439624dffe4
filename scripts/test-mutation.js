'use strict';
/**
 * `npm run test:mutation -- FOLDER [TESTS…]`: puts small bugs into the code of a folder or file, one at a time, and
 * lists the bugs that no test finds. It works wherever Jest runs the tests. TESTS are parts of paths. With them, only
 * these test files run, which is faster. It takes minutes to hours and is not part of `npm test`.
 */
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { join, relative, resolve } = require('node:path');
const { inRoot, readSettings, root } = require('./lib/settings');
const { prepare } = require('./lib/toolchain');

const USAGE =
  'Usage: npm run test:mutation -- FOLDER [TESTS…], e.g. plugins/agent-workloads-backend/src/core/api/gates api/gates rest/gates';

/** Returns the folder of the package, and the code in it. */
function parse([given, ...tests]) {
  if (!given) throw new Error(USAGE);
  const code = resolve(given);
  if (!fs.existsSync(code)) {
    throw new Error(`There is no file or folder ${given}. ${USAGE}`);
  }
  const [kind, name] = relative(root, code).split('/');
  const folder = inRoot(kind, name ?? '');
  const manifest = join(folder, 'package.json');
  const hasJest =
    fs.existsSync(manifest) &&
    JSON.parse(fs.readFileSync(manifest, 'utf8')).scripts?.test;
  if (!hasJest) {
    throw new Error(`Jest runs no tests for ${given}. Name code of a plugin.`);
  }
  return { folder, code: relative(folder, code), tests };
}

/** With a bug, Stryker ignores its own list of test files. So this is Jest's. */
const testMatchOf = tests =>
  tests.flatMap(part =>
    ['', '/**/*'].map(below => `**/*${part}*${below}.test.{ts,tsx}`),
  );

async function main() {
  const { folder, code, tests } = parse(process.argv.slice(2));
  const settings = readSettings();
  const tools = await prepare(settings, new AbortController().signal);
  const config = {
    testRunner: 'jest',
    plugins: ['@stryker-mutator/jest-runner'],
    jest: {
      projectType: 'custom',
      configFile: require.resolve('@backstage/cli/config/jest'),
      config: {
        // Jest would start a new PostgreSQL for each bug. The stores' tests then use only SQLite.
        globalSetup: null,
        globalTeardown: null,
        ...(tests.length > 0 && { testMatch: testMatchOf(tests) }),
      },
    },
    mutate: [
      /[.]tsx?$/.test(code) ? code : join(code, '**/*.{ts,tsx}'),
      '!**/*.test.{ts,tsx}',
      '!**/*.generated.ts',
      '!**/{testUtils,__testUtils__,__fixtures__}/**',
    ],
    // Tests do not check the wording of messages.
    mutator: { excludedMutations: ['StringLiteral'] },
    coverageAnalysis: 'perTest',
    ignoreStatic: true,
    concurrency: 2,
    dryRunTimeoutMinutes: 20,
    timeoutMS: 60_000,
    reporters: ['clear-text', 'progress-append-only'],
    clearTextReporter: { allowColor: false, reportTests: false },
    // Some tests read files of the whole project, so the bugs go into the real files. A backup restores them.
    inPlace: true,
    // Jest checks no types, so all other files can stay as they are.
    disableTypeChecks: false,
    tempDirName: join(settings.dataDir, 'mutation'),
    allowEmpty: true,
  };
  fs.mkdirSync(settings.dataDir, { recursive: true });
  const file = join(settings.dataDir, 'mutation.json');
  fs.writeFileSync(file, JSON.stringify(config));
  const { status } = spawnSync(
    inRoot('node_modules/.bin/stryker'),
    ['run', file],
    {
      cwd: folder,
      env: tools.env,
      stdio: 'inherit',
    },
  );
  process.exitCode = status ?? 1;
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
