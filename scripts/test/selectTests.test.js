'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { it } = require('node:test');
const { listChangedFiles } = require('../lib/changedFiles');
const {
  SUITES,
  describeSelection,
  selectTests,
} = require('../lib/selectTests');
const { inRoot, root } = require('../lib/settings');
const { STAGES } = require('../lib/stages');

const ALL = Object.keys(STAGES);
const BACKEND = 'plugins/agent-workloads-backend';
const FRONTEND = 'plugins/agent-workloads';
const SCAFFOLDER = 'plugins/scaffolder-backend-module-agent-workloads';
const FOR_BACKEND = [
  'e2e/contract',
  BACKEND,
  SCAFFOLDER,
  'packages/backend',
  'e2e/browser',
];

function selectedSuites(...files) {
  const leftOut = selectTests(ALL, files).leftOut.map(({ name }) => name);
  return SUITES.map(({ name }) => name).filter(name => !leftOut.includes(name));
}

for (const [file, suites] of [
  [`${BACKEND}/src/features/schedules/feature.ts`, FOR_BACKEND],
  [`${BACKEND}/src/features/schedules/router.test.ts`, [BACKEND]],
  [`${BACKEND}/src/features/cost/UsageStore.ts`, ['upgrade', ...FOR_BACKEND]],
  [`${BACKEND}/src/index.ts`, ['packages', 'install', ...FOR_BACKEND]],
  [
    `${BACKEND}/migrations/1.js`,
    ['packages', 'install', 'upgrade', 'sweep', ...FOR_BACKEND],
  ],
  [
    `${FRONTEND}/src/gate/Gate.tsx`,
    [
      'packages/installer',
      FRONTEND,
      'packages/app',
      'e2e/browser',
      'e2e/pages',
    ],
  ],
  ['docs/reference/gates.md', ['packages/backend']],
  ['e2e/cluster/up.sh', []],
])
  it(`selects the suites that ${file} affects`, () => {
    assert.deepEqual(selectedSuites(file), suites);
  });

it('selects the suites of all changed files', () => {
  assert.deepEqual(
    selectedSuites('e2e/upgrade/record.ts', `${FRONTEND}/src/a.test.tsx`),
    ['upgrade', FRONTEND],
  );
});

for (const file of [
  'new/file.ts',
  'e2e/Person.ts',
  'packages/new/src/index.ts',
  'plugins/new/src/a.test.ts',
  'scripts/lib/stages.js',
  'yarn.lock',
  `${FRONTEND}/package.json`,
])
  it(`selects everything for ${file}, and says why`, () => {
    const selection = selectTests(ALL, ['README.md', file]);
    assert.deepEqual([selection.stages, selection.leftOut], [ALL, []]);
    assert.ok(describeSelection(selection).includes(file));
  });

it('leaves out a stage only with all its suites, and says why', () => {
  const selection = selectTests(ALL, ['docs/reference/gates.md']);
  assert.deepEqual(
    ALL.filter(stage => !selection.stages.includes(stage)),
    [
      'packages',
      'install',
      'upgrade',
      'tests',
      'sweep',
      'exhaustive',
      'browser',
    ],
  );
  assert.match(
    describeSelection(selection),
    /^Left out plugins\/agent-workloads: no change in agent-workloads, agent-workloads-common\.$/m,
  );
});

it('names only stages and paths that exist', () => {
  const missing = SUITES.flatMap(({ stage, folder, uses }) => [
    ...(ALL.includes(stage) ? [] : [stage]),
    ...[folder, ...uses].filter(
      path => typeof path === 'string' && !fs.existsSync(inRoot(path)),
    ),
  ]);
  assert.deepEqual(missing, []);
});

it('has a suite for every test file that `npm test` runs', () => {
  const orphans = fs
    .globSync(
      [
        '{plugins,packages}/*/{src,test}',
        'e2e/!(cluster|hosts|frameworks|node_modules)',
      ].map(folder => `${folder}/**/*.{test,spec}.{ts,tsx}`),
      { cwd: root },
    )
    .filter(file => !SUITES.some(({ folder }) => file.startsWith(folder)));
  assert.deepEqual(orphans, []);
});

it('finds committed, edited, moved and new files, but not those of the base', t => {
  const dir = fs.mkdtempSync(join(tmpdir(), 'changed-'));
  t.after(() => fs.rmSync(dir, { recursive: true }));
  const git = (...args) =>
    execFileSync(
      'git',
      ['-c', 'user.name=A', '-c', 'user.email=a@example.com', ...args],
      { cwd: dir, stdio: 'pipe' },
    );
  const write = (name, text = name) => fs.writeFileSync(join(dir, name), text);
  const commit = (...names) => {
    names.forEach(name => write(name));
    git('add', '.');
    git('commit', '--no-gpg-sign', '-m', 'change');
  };
  git('init', '--initial-branch=base');
  commit('same', 'edited', 'old');
  git('branch', 'mine');
  commit('theirs');
  git('switch', 'mine');
  git('mv', 'old', 'moved');
  commit('committed');
  write('edited', 'again');
  write('größe');

  assert.deepEqual(listChangedFiles('base', dir).sort(), [
    'committed',
    'edited',
    'größe',
    'moved',
    'old',
  ]);
  assert.throws(() => listChangedFiles('gone', dir), /--changed=REF/);
});
