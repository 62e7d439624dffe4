'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { basename, dirname, join } = require('node:path');
const { afterEach, beforeEach, test } = require('node:test');
const { copyProgram } = require('../lib/programCopy');

let home;
let source;
let cache;
function write(file, text) {
  fs.mkdirSync(dirname(file), { recursive: true });
  fs.writeFileSync(file, text);
}
beforeEach(() => {
  home = fs.mkdtempSync(join(tmpdir(), 'program-copy-'));
  source = join(home, 'node_modules/product');
  cache = join(home, 'cache');
  write(join(source, 'scripts/start.js'), '');
});
afterEach(() => fs.rmSync(home, { recursive: true }));

test('takes the lock file from Git if npm ran no scripts', () => {
  const repository = join(home, 'repository');
  const git = (...args) =>
    execFileSync('git', args, { cwd: repository, encoding: 'utf8' }).trim();
  write(join(repository, 'yarn.lock'), 'locked');
  git('init', '--quiet');
  git('add', '.');
  git('-c', 'user.name=a', '-c', 'user.email=a@b', 'commit', '-m', 'lock');
  const resolved = `git+file://${repository}#${git('rev-parse', 'HEAD')}`;
  write(
    join(home, 'node_modules/.package-lock.json'),
    JSON.stringify({ packages: { 'node_modules/product': { resolved } } }),
  );
  const copy = copyProgram(source, cache);
  assert.equal(fs.readFileSync(join(copy, 'yarn.lock'), 'utf8'), 'locked');
});

test('says what to do without a lock file, and leaves no copy', () => {
  assert.throws(() => copyProgram(source, cache), /--ignore-scripts=false/);
  assert.deepEqual(fs.readdirSync(cache), []);
});

test('removes the copies of other versions, unless they run', () => {
  const version = text => write(join(source, 'scripts/yarn.lock'), text);
  version('ended');
  const program = `require(process.argv[1]).copyProgram(...process.argv.slice(2))`;
  const library = require.resolve('../lib/programCopy');
  execFileSync(process.execPath, ['-e', program, library, source, cache]);
  assert.equal(fs.readdirSync(cache).length, 1);
  const running = ['one', 'two'].map(text => {
    version(text);
    return basename(copyProgram(source, cache));
  });
  assert.deepEqual(fs.readdirSync(cache).sort(), running.sort());
});
