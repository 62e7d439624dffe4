'use strict';
/** Node compiles no TypeScript below `node_modules`, so the npm package runs from a copy in the user's cache. */
const { execFileSync } = require('node:child_process');
const { createHash } = require('node:crypto');
const fs = require('node:fs');
const { basename, join, relative } = require('node:path');
const { aliveRecord, writeRecord } = require('./processes');

/** The folder in a copy with the records of the processes that use it. */
const USERS = '.users';

function versionOf(source) {
  const files = fs
    .readdirSync(source, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => join(entry.parentPath, entry.name))
    .sort();
  const hash = createHash('sha256');
  for (const file of files) {
    hash.update(`${relative(source, file)}\0`).update(fs.readFileSync(file));
  }
  return hash.digest('hex').slice(0, 12);
}

/** Reads the lock file from the commit that npm has installed. */
function fetchLockFile(source, scratch) {
  const git = (...args) =>
    execFileSync('git', ['-C', scratch, ...args], {
      stdio: 'pipe',
      maxBuffer: 64 * 1024 ** 2,
    });
  try {
    const installed = fs.readFileSync(join(source, '../.package-lock.json'));
    const { resolved } =
      JSON.parse(installed).packages[`node_modules/${basename(source)}`];
    const [address, commit] = resolved.replace(/^git\+/, '').split('#');
    git('init', '--quiet');
    git('fetch', '--quiet', '--depth=1', '--', address, commit);
    return git('show', 'FETCH_HEAD:yarn.lock');
  } catch (cause) {
    throw new Error(
      'The package has no yarn.lock, because npm ran no scripts when it made it, and git could not fetch the file. Install it again with --ignore-scripts=false, or run `npm start` in a clone.',
      { cause },
    );
  } finally {
    fs.rmSync(join(scratch, '.git'), { recursive: true, force: true });
  }
}

function makeCopy(source, target) {
  const draft = `${target}.${process.pid}`;
  try {
    writeRecord(join(draft, USERS, `${process.pid}.json`), process.pid, false);
    fs.cpSync(source, draft, { recursive: true });
    // npm leaves out the file in the root, and rewrites it when it prepares a git address. So the script `prepare`
    // takes it from Git.
    const prepared = join(draft, 'scripts/yarn.lock');
    if (!fs.existsSync(prepared))
      fs.writeFileSync(prepared, fetchLockFile(source, draft));
    fs.renameSync(prepared, join(draft, 'yarn.lock'));
    fs.renameSync(draft, target);
  } finally {
    fs.rmSync(draft, { recursive: true, force: true });
  }
}

/** Each copy takes 3 GB. Older versions don't say if they run, so people must remove those. */
function removeUnused(cache) {
  const copies = fs.readdirSync(cache).filter(name => !name.startsWith('.'));
  for (const name of copies) {
    const users = join(cache, name, USERS);
    if (!fs.existsSync(users))
      console.log(`You can delete ${join(cache, name)}: it is an old version.`);
    else if (
      !fs.readdirSync(users).some(user => aliveRecord(join(users, user)))
    ) {
      console.log(`Removing ${join(cache, name)}: it is another version.`);
      fs.rmSync(join(cache, name), { recursive: true, force: true });
    }
  }
}

/** Copies the program once for each version, and removes versions that don't run. Returns its folder. */
function copyProgram(source, cache) {
  const target = join(cache, versionOf(source));
  if (!fs.existsSync(target)) makeCopy(source, target);
  writeRecord(join(target, USERS, `${process.pid}.json`), process.pid, false);
  removeUnused(cache);
  return target;
}

module.exports = { copyProgram };
