'use strict';
/**
 * `npm run pack [-- FOLDER]`: builds the plugin packages and packs them into FOLDER (`tarballs`), exactly as npm gets
 * them. FOLDER also gets `resolutions.json`, which lists them, and the installer that holds them all.
 *
 * It takes the declarations from `dist-types`, so compile first.
 */
const { execFileSync } = require('node:child_process');
const { createHash } = require('node:crypto');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { addPublicAddress } = require('./lib/publicAddress');
const { inRoot, root } = require('./lib/settings');
const { writeTar } = require('./lib/writeTar');

const folder = path.resolve(process.argv[2] ?? inRoot('tarballs'));
const packages = fs.readdirSync(inRoot('plugins')).map(plugin => {
  const { name, version } = require(inRoot('plugins', plugin, 'package.json'));
  return { plugin, name, version };
});
const { repository, resolutions } = require(inRoot('package.json'));

const run = (program, args) =>
  execFileSync(program, args, { cwd: root, stdio: 'inherit' });
const backstage = (...args) =>
  run(inRoot('node_modules/.bin/backstage-cli'), args);

/**
 * Packs `parent/package`. The name of the tarball has a digest, because yarn refuses a known file with other content. The
 * same content gives the same tarball.
 */
function packOne({ name, version }, parent) {
  const draft = path.join(folder, 'draft.tar');
  writeTar(draft, parent, 'package');
  const digest = createHash('sha256').update(fs.readFileSync(draft));
  const words = [name.replace('@', '').replace('/', '-'), version];
  const file = `${words.join('-')}-${digest.digest('hex').slice(0, 8)}.tgz`;
  run('gzip', ['--no-name', draft]);
  fs.renameSync(`${draft}.gz`, path.join(folder, file));
  return [name, `file:./vendor/${file}`];
}

/** Works in copies, so that others can use the packages meanwhile. Returns where a Backstage finds each package. */
function pack(copies) {
  backstage('build-workspace', copies, ...packages.map(({ name }) => name));
  return packages.map(one => {
    const parent = path.join(copies, one.plugin);
    const target = path.join(parent, 'package'); // npm wants this name
    fs.mkdirSync(parent);
    fs.renameSync(path.join(copies, 'plugins', one.plugin), target);
    addPublicAddress(target, `plugins/${one.plugin}`, repository);
    return packOne(one, parent);
  });
}

/** Its unpacked form stays for scripts/add-to-backstage.js. */
function packInstaller(places) {
  const { buildInstaller } = require('tsx/cjs/api').require(
    inRoot('packages/installer/src/pack/buildInstaller.ts'),
    __filename,
  );
  const parent = path.join(folder, 'installer');
  const target = path.join(parent, 'package');
  const tarballs = Object.fromEntries(
    places.map(([name, place]) => [
      name,
      path.join(folder, path.basename(place)),
    ]),
  );
  const { version } = buildInstaller(root, target, tarballs);
  addPublicAddress(target, 'packages/installer', repository);
  const draft = path.join(folder, 'draft.tar');
  const file = path.join(folder, `agent-workloads-installer-${version}.tgz`);
  writeTar(draft, parent, 'package');
  run('gzip', ['--no-name', draft]);
  fs.renameSync(`${draft}.gz`, file);
  console.log(`\nThe installer is ${file}`);
}

fs.rmSync(folder, { recursive: true, force: true });
fs.mkdirSync(folder, { recursive: true });
const copies = fs.mkdtempSync(path.join(os.tmpdir(), 'agent-workloads-pack-'));
try {
  backstage('repo', 'build');
  const packed = pack(copies);
  packInstaller(packed);
  const places = {
    ...Object.fromEntries(packed),
    // Backstage itself needs this version with Node 24. An older one ends the backend.
    'better-sqlite3': resolutions['better-sqlite3'],
  };
  fs.writeFileSync(
    path.join(folder, 'resolutions.json'),
    `${JSON.stringify({ resolutions: places }, null, 2)}\n`,
  );
} finally {
  fs.rmSync(copies, { recursive: true, force: true });
}
