'use strict';
/** Prepares the packages, the bundle of the steps and the pages. It fetches or builds only after changes. */
const { spawnSync } = require('node:child_process');
const { createHash } = require('node:crypto');
const fs = require('node:fs');
const { availableParallelism, tmpdir } = require('node:os');
const { delimiter, dirname, join, resolve } = require('node:path');
const { run } = require('./commands');
const { claimFolder } = require('./dataFolder');
const { assertDiskSpace } = require('./diskSpace');
const { OLDEST_NODE, assertNodeVersion } = require('./nodeVersion');
const { step } = require('./progress');
const { NODE_OPTIONS, exists, inRoot, root } = require('./settings');

/** Returns the folder with `include/node`, so that native modules build without the network. */
function headersOf(node) {
  const folder = resolve(fs.realpathSync(node), '../..');
  return fs.existsSync(join(folder, 'include/node/node.h'))
    ? folder
    : undefined;
}

/** Returns a Node.js, and the environment in which commands find it first. */
function toolsFor(node) {
  const path = [dirname(node), inRoot('node_modules/.bin'), process.env.PATH];
  const headers = headersOf(node);
  const env = {
    ...process.env,
    PATH: path.filter(Boolean).join(delimiter),
    ...(headers && { npm_config_nodedir: headers }),
  };
  return { node, env };
}

/** Leaves out links that lead nowhere, such as an editor's lock files. */
function filesUnder(folder) {
  if (!fs.existsSync(folder)) return [];
  return fs
    .readdirSync(folder, { recursive: true })
    .map(name => join(folder, name))
    .filter(path => fs.statSync(path, { throwIfNoEntry: false })?.isFile())
    .sort();
}

function digestOf(files, ...more) {
  const hash = createHash('sha256');
  for (const file of files) {
    hash.update(`${file}\0`).update(fs.readFileSync(file)).update('\0');
  }
  return hash.update(more.join('\0')).digest('hex');
}

const readStamp = file =>
  fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : undefined;

function packageFiles() {
  const folders = ['packages', 'plugins'].flatMap(parent =>
    fs.readdirSync(inRoot(parent)).map(name => inRoot(parent, name)),
  );
  return [root, inRoot('e2e'), ...folders]
    .map(folder => join(folder, 'package.json'))
    .concat(inRoot('yarn.lock'), inRoot('.yarnrc.yml'))
    .filter(file => fs.existsSync(file))
    .sort();
}

function findYarn() {
  const releases = inRoot('.yarn/releases');
  const yarn = fs
    .readdirSync(releases)
    .find(name => /^yarn-.*\.cjs$/.test(name));
  return join(releases, yarn);
}

function findYarnCache() {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [findYarn(), 'config', 'get', 'cacheFolder'],
    { cwd: root, encoding: 'utf8' },
  );
  if (status === 0) return stdout.trim();
  const [reason] = `${stdout}${stderr}`.trim().split('\n');
  throw new Error(
    `Yarn can't read its settings. Check ~/.yarnrc.yml and the YARN_ variables.\n${reason}`,
  );
}

/** Checks the space for a first start. For a later one, most of the files are there already. */
function checkDisks({ dataDir }) {
  const hasData = fs.existsSync(join(dataDir, 'postgres'));
  const data = { folder: dataDir, gigabytes: hasData ? 0 : 0.3 };
  if (exists('node_modules')) {
    assertDiskSpace([data]);
    return;
  }
  const folder = findYarnCache();
  // Whatever is in the cache may be ours, and a guess must not refuse an installation that fits.
  const cached = filesUnder(folder).reduce(
    (sum, file) => sum + fs.statSync(file).size / 1e9,
    0,
  );
  const cache = { folder, gigabytes: 1.4 - cached };
  // Yarn keeps a copy of each download until it ends. Chrome, the pages and the data come after that.
  const copies = { ...cache, folder: tmpdir() };
  assertDiskSpace([{ folder: root, gigabytes: 2.3 }, cache, copies]);
  assertDiskSpace([{ folder: root, gigabytes: 2.6 }, cache, data]);
}

const EVERYTHING = {
  stamp: inRoot('node_modules/.agent-workloads-install'),
  command: ['install', '--immutable'],
};
const FOR_PACK = {
  stamp: inRoot('node_modules/.agent-workloads-pack'),
  command: [
    'workspaces',
    'focus',
    '--production',
    '@agent-workloads/installer',
  ],
};

/** Installs the packages of the lockfile, unless they are installed. */
async function ensureInstalled(
  { node, env },
  { logsDir },
  signal,
  { stamp, command } = EVERYTHING,
) {
  // Nothing is compiled, so the packages fit every Node of this system.
  const digest = digestOf(packageFiles(), process.platform, process.arch);
  if (readStamp(stamp) === digest) return;
  await step('installing packages', say =>
    run(node, [findYarn(), ...command], {
      env: {
        // Yarn's main thread is the bottleneck, so the threads that write its files must leave it a core.
        UV_THREADPOOL_SIZE: availableParallelism() > 2 ? '4' : '1',
        ...env,
        NODE_OPTIONS,
        CI: '',
      },
      logFile: join(logsDir, 'install.log'),
      onLine: line => say(line.slice(0, 60)),
      signal,
    }),
  );
  fs.writeFileSync(stamp, digest);
}

/** Builds a package into its `dist`, unless nothing has changed. */
async function ensureBuilt(what, { folder, sources, command }, context) {
  const { tools, logsDir, signal } = context;
  const stamp = join(folder, 'dist/.digest');
  const digest = digestOf([
    ...sources.filter(file => !/\.test\.tsx?$/.test(file)),
    inRoot('yarn.lock'),
  ]);
  if (readStamp(stamp) === digest) return;
  await step(`building ${what}`, () =>
    run(tools.node, command, {
      env: tools.env,
      cwd: folder,
      logFile: join(logsDir, `build-${what.replace(/\W+/g, '-')}.log`),
      signal,
    }),
  );
  fs.writeFileSync(stamp, digest);
}

const commonSources = () =>
  filesUnder(inRoot('plugins/agent-workloads-common/src'));

/** Builds the bundle of a package with steps. */
async function ensureSteps(name, context) {
  const steps = inRoot('packages', name);
  await ensureBuilt(
    name,
    {
      folder: steps,
      sources: [
        ...filesUnder(join(steps, 'src')),
        ...filesUnder(inRoot('packages/model-meter/src')),
        ...commonSources(),
        join(steps, 'build.js'),
        join(steps, 'package.json'),
      ],
      command: [join(steps, 'build.js')],
    },
    context,
  );
}

/** Builds the portal's pages for its backend. */
async function ensurePages(context) {
  const app = inRoot('packages/app');
  await ensureBuilt(
    'the pages',
    {
      folder: app,
      sources: [
        ...filesUnder(join(app, 'src')),
        ...filesUnder(join(app, 'public')),
        ...filesUnder(inRoot('plugins/agent-workloads/src')),
        ...commonSources(),
        join(app, 'package.json'),
        inRoot('app-config.yaml'),
      ],
      command: [
        inRoot('node_modules/@backstage/cli/bin/backstage-cli'),
        'package',
        'build',
      ],
    },
    context,
  );
}

/** Installs the packages. This is enough to compile and to pack. */
async function install(settings, signal, oldestNode = OLDEST_NODE) {
  assertNodeVersion(process.versions.node, oldestNode);
  claimFolder(settings);
  checkDisks(settings);
  const tools = toolsFor(process.execPath);
  await ensureInstalled(tools, settings, signal);
  return tools;
}

/** Installs only the installer's dependencies. In a checkout that has all packages, that would remove the others. */
async function installForPack(settings, signal, oldestNode) {
  if (fs.existsSync(EVERYTHING.stamp))
    return install(settings, signal, oldestNode);
  assertNodeVersion(process.versions.node, oldestNode);
  claimFolder(settings);
  const tools = toolsFor(process.execPath);
  await ensureInstalled(tools, settings, signal, FOR_PACK);
  return tools;
}

async function ensureAllSteps(context) {
  for (const name of ['agent-steps', 'change-steps'])
    await ensureSteps(name, context);
}

/** Prepares what the embedded cluster needs. */
async function prepareCluster(settings, signal) {
  const tools = await install(settings, signal);
  await ensureAllSteps({ tools, logsDir: settings.logsDir, signal });
  return tools;
}

/** Returns while the pages are still being built, so that the cluster can start meanwhile. Await `pagesBuilt` for them. */
async function prepareStart(settings, signal) {
  const tools = await install(settings, signal);
  const context = { tools, logsDir: settings.logsDir, signal };
  const pagesBuilt = ensurePages(context);
  // The build may fail before anybody awaits it.
  const pagesEnded = pagesBuilt.catch(() => {});
  try {
    await ensureAllSteps(context);
  } catch (error) {
    await pagesEnded;
    throw error;
  }
  return { ...tools, pagesBuilt };
}

/** Prepares everything that the product and its tests need. */
async function prepare(settings, signal) {
  const { pagesBuilt, ...tools } = await prepareStart(settings, signal);
  await pagesBuilt;
  return tools;
}

module.exports = {
  install,
  installForPack,
  prepare,
  prepareCluster,
  prepareStart,
  toolsFor,
};
