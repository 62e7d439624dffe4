'use strict';
const assert = require('node:assert/strict');
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { after, describe, it } = require('node:test');
const { parse } = require('yaml');
const { inRoot } = require('../lib/settings');
const { STAGES } = require('../lib/stages');
const { writeTar } = require('../lib/writeTar');

const scratch = fs.mkdtempSync(join(tmpdir(), 'release-'));
after(() => fs.rmSync(scratch, { recursive: true }));

const MOCKED = [
  'cosign',
  'curl',
  'docker',
  'gh',
  'git',
  'kubectl',
  'nc',
  'npm',
  'shellcheck',
  'skopeo',
];

/**
 * Runs a command in a small project, with mocks of all programs that could publish something.
 *
 * @param {string[]} command
 * @param {Record<string, string>} replies the shell code that a mock runs, by the start of its command line
 * @param {Record<string, string>} env
 */
function runWithMocks([program, ...args], replies = {}, env = {}) {
  const cwd = fs.mkdtempSync(join(scratch, 'project-'));
  const write = (file, text) =>
    fs.writeFileSync(join(cwd, file), text, { mode: 0o755 });
  const cases = Object.entries(replies)
    .map(([start, code]) => `'${start}'*) ${code} ;;`)
    .join('\n');
  for (const name of MOCKED)
    write(
      name,
      `#!/bin/sh\necho "${name} $*" >>"${cwd}/calls"\ncase "${name} $*" in\n${cases}\nesac\n`,
    );
  write('calls', '');
  write('package.json', '{ "version": "1.2.3" }');
  fs.mkdirSync(join(cwd, 'tarballs'));
  const resolutions = Object.fromEntries(
    ['ui', 'ui-node', 'ui-common'].map(name => [
      `@acme/${name}`,
      `file:./vendor/${name}-1.2.3-0.tgz`,
    ]),
  );
  write('tarballs/resolutions.json', JSON.stringify({ resolutions }));
  const { status, stderr } = spawnSync(program, args, {
    cwd,
    encoding: 'utf8',
    env: {
      PATH: `${cwd}:${process.env.PATH}`,
      IMAGE_REGISTRY: 'registry.invalid',
      GITHUB_SHA: 'abc123',
      GITHUB_SERVER_URL: 'https://github.invalid',
      GITHUB_REPOSITORY: 'acme/portal',
      ...env,
    },
  });
  return { status, stderr, calls: fs.readFileSync(join(cwd, 'calls'), 'utf8') };
}

const failWith = message => `echo '${message}' >&2; exit 1`;
const printJson = value => `echo '${JSON.stringify(value)}'`;

describe('the jobs of the test workflow', () => {
  const job = inRoot('.ci/job');

  it('run every stage once', () => {
    const { jobs } = parse(
      fs.readFileSync(inRoot('.github/workflows/test.yaml'), 'utf8'),
    );
    const stages = jobs.suite.strategy.matrix.job.flatMap(name =>
      runWithMocks([job, name, '']).calls.match(/(?<=--only=)\S+/g),
    );
    assert.deepEqual(stages.sort(), Object.keys(STAGES).sort());
  });

  it('fail if an earlier release is missing', () => {
    const { status, stderr } = runWithMocks([job, 'upgrade', '--all'], {
      git: 'exit 1',
    });
    assert.equal(status, 1);
    assert.match(stderr, /Fetch the full history/);
  });

  it("fail if the cluster can't run", () => {
    const { status } = runWithMocks([job, 'cluster', '--all'], {
      'npm run --silent test:cluster': 'exit 1',
    });
    assert.equal(status, 1);
  });
});

describe('npm packages', () => {
  const main = [
    process.execPath,
    '--require',
    require.resolve('tsx/cjs'),
    inRoot('scripts/release/main.ts'),
  ];
  const publish = [...main, 'publish', '--stage-new'];
  const registry = {
    'npm view @acme/ui-common': printJson(['1.2.3']),
    'npm view @acme/ui-node': printJson(['1.2.2']),
    'npm view': `${printJson({ error: { code: 'E404' } })}; exit 1`,
    'npm stage list': printJson([]),
  };
  const listUploads = calls =>
    calls.replace(/\/.*\//g, '').match(/^npm (stage )?publish \S+/gm);

  it('are skipped, published or staged, with libraries first', () => {
    assert.deepEqual(listUploads(runWithMocks(publish, registry).calls), [
      'npm publish ui-node-1.2.3-0.tgz',
      'npm stage publish ui-1.2.3-0.tgz',
      'npm stage publish agent-workloads-installer-1.2.3.tgz',
    ]);
  });

  it('wait for the tests, but for no image', () => {
    const { jobs } = parse(
      fs.readFileSync(inRoot('.github/workflows/release.yaml'), 'utf8'),
    );
    const listNeeds = name =>
      [jobs[name].needs ?? []].flat().flatMap(job => [job, ...listNeeds(job)]);
    assert.deepEqual(listNeeds('publish-packages'), [
      'test',
      'check-npm',
      'packages',
    ]);
  });

  it('are not staged twice', () => {
    const { status, calls } = runWithMocks(publish, {
      'npm view': printJson(['0.0.0-stage']),
      'npm stage list': printJson([{ version: '1.2.3' }]),
    });
    assert.deepEqual([status, listUploads(calls)], [0, null]);
  });

  it("are not published if one of them can't be looked up", () => {
    const { status, calls } = runWithMocks(publish, {
      ...registry,
      'npm view': failWith('E503'),
    });
    assert.deepEqual([status, listUploads(calls)], [1, null]);
  });

  it('need a trusted publisher, or a token for their scope if they are new', () => {
    const { status, stderr } = runWithMocks(
      [...main, 'check-npm'],
      {
        ...registry,
        'npm whoami': printJson('ada'),
        'npm org ls acme': printJson({ bob: 'owner' }),
      },
      { NPM_TOKEN: 'test' },
    );
    assert.equal(status, 1);
    assert.match(stderr, /trusted publisher of @acme\/ui-node\./);
    assert.match(stderr, /can't create @acme\/ui\./);
  });
});

describe('images', () => {
  const push = [inRoot('scripts/release/images.sh'), 'check', 'push'];

  it('are signed, and get their SBOM, before they get their tag', () => {
    const { status, calls } = runWithMocks(push, {
      'skopeo inspect --no-tags': failWith('manifest unknown'),
      'skopeo inspect': 'echo sha256:1',
    });
    assert.equal(status, 0);
    assert.match(
      calls,
      /copy .*portal@sha256:1\ncosign sign .*portal@sha256:1\ncosign attest .*portal-1\.2\.3\.cdx\.json .*portal@sha256:1\nskopeo copy .*portal:1\.2\.3\n/,
    );
  });

  for (const [situation, reply, exitCode] of [
    ['they are there already', 'echo abc123', 0],
    ['another commit has their version', 'echo def456', 1],
    ["the registry can't be read", failWith('503'), 1],
  ])
    it(`are not pushed if ${situation}`, () => {
      const { status, calls } = runWithMocks(push, { 'skopeo inspect': reply });
      assert.equal(status, exitCode);
      assert.doesNotMatch(calls, /copy|cosign/);
    });

  it('are added to the notes of the GitHub release once', () => {
    const announce = notes =>
      runWithMocks([inRoot('scripts/release/images.sh'), 'announce'], {
        'gh release view': `echo '${notes}'`,
      });
    const [, notes] = /edit v1\.2\.3 --notes (.*)/s.exec(
      announce('Read this.').calls,
    );
    assert.match(notes, /^Read this\..*registry\.invalid\/portal:1\.2\.3/s);
    const { status, calls } = announce(notes);
    assert.equal(status, 0);
    assert.doesNotMatch(calls, /edit/);
  });

  it("fail their test if one doesn't start", () => {
    const start = [inRoot('scripts/release/start-images.sh')];
    const steps = { 'docker run': "echo 'Usage: main.js <step>'" };
    assert.equal(runWithMocks(start, steps).status, 0);
    for (const [call, message] of [
      ['docker run', /agent-steps didn't start/],
      ['docker exec smoke-test-portal', /portal-\d+ didn't become ready/],
    ]) {
      const { status, stderr } = runWithMocks(start, {
        ...steps,
        [call]: 'exit 1',
      });
      assert.equal(status, 1);
      assert.match(stderr, message);
    }
  });
});

describe("an environment's public images", () => {
  const start = replies =>
    runWithMocks(
      [
        inRoot('node_modules/.bin/tsx'),
        inRoot('scripts/release/main.ts'),
        'start-services',
      ],
      {
        'docker inspect --format={{.NetworkSettings': 'echo container.invalid',
        ...replies,
      },
    );

  it('start with the users, arguments, files and probes of their manifests', () => {
    const { status, stderr, calls } = start({
      'docker run':
        'for arg; do case $arg in --volume=*) arg=${arg#*=}; ls "${arg%%:*}" >>calls ;; esac; done',
    });
    assert.equal(status, 0, stderr);
    assert.equal(
      calls.match(/^docker run .* --user=[1-9]\d*:\d+ --read-only/gm).length,
      7,
    );
    for (const call of [
      /--user=999:999 .*--env=POSTGRES_PASSWORD=\S+ .*\/postgres:/,
      /exec smoke-test-postgres-\d+ pg_isready/,
      /--entrypoint=sh \S+\/pgbouncer:\S+ \/config\/start.sh\npgbouncer.ini\nstart.sh/,
      /nc -z container.invalid 6432/,
      /--tmpfs=\/data:.*\/versitygw:\S+ --port :9000/,
      /curl .*container.invalid:4000\/health\/readiness/,
      /\/policy\/gate.rego\ngate.rego/,
    ])
      assert.match(calls, call);
  });

  it('are all tried and removed, even if one is missing and another crashes', () => {
    const { status, stderr, calls } = start({
      'docker run --detach --name=smoke-test-minio':
        failWith('manifest unknown'),
      'nc -z container.invalid 6432': 'exit 1',
    });
    assert.equal(status, 1);
    assert.match(stderr, /pgbouncer:\S+ didn't start.*exited/);
    assert.match(stderr, /minio:\S+ didn't start.*\nmanifest unknown/);
    assert.equal(calls.match(/^docker logs/gm).length, 2);
    assert.equal(calls.match(/^docker rm/gm).length, 7);
  });
});

describe('the GitHub release', () => {
  for (const [title, reply, exitCode, commands] of [
    ['is created', failWith('release not found'), 0, 'view create upload edit'],
    ['is finished if it is a draft', 'echo draft', 0, 'view upload edit'],
    ['is unchanged once it is published', 'echo published', 0, 'view'],
    ["fails if GitHub can't be read", failWith('HTTP 502'), 1, 'view'],
  ])
    it(title, () => {
      const { status, calls } = runWithMocks(
        [inRoot('scripts/release/create-release.sh'), 'v1.2.3', 'install.yaml'],
        { 'gh release view': reply },
      );
      assert.equal(status, exitCode);
      assert.equal(calls.match(/(?<=gh release )\w+/g).join(' '), commands);
    });
});

it('packs the same files into the same bytes, whatever their order and age', () => {
  const [first, second] = [
    ['a b', 'c'],
    ['c', 'a b'],
  ].map(names => {
    const parent = fs.mkdtempSync(join(scratch, 'tar-'));
    fs.mkdirSync(join(parent, 'package'));
    names.forEach((name, time) => {
      fs.writeFileSync(join(parent, 'package', name), name);
      fs.utimesSync(join(parent, 'package', name), time, time);
    });
    writeTar(`${parent}.tar`, parent, 'package');
    return `${parent}.tar`;
  });
  assert.deepEqual(fs.readFileSync(first), fs.readFileSync(second));
  assert.equal(
    String(spawnSync('tar', ['-tf', first]).stdout),
    'package/\npackage/a b\npackage/c\n',
  );
});
