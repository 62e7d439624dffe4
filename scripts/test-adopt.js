'use strict';
/**
 * `npm run test:adopt`: makes a new Backstage outside the checkout, and follows the guides on the real cluster: install.md
 * of 0.8.0, upgrade.md with this checkout's installer, run-in-production.md, and the removal. It takes over 15 minutes,
 * so `npm test` leaves it out.
 *
 *   --new                 follow the last commit's install.md instead, and then the removal
 *   --approvals           follow "Install only approval requests" and connect-a-namespace.md instead
 *   --example             follow "Try it without a cluster" instead
 *   --create-app VERSION  each release of Backstage has its own
 *   --latest              raise the app's Backstage packages to their latest versions first
 *   --locked              start from a lockfile of Backstage 1.55. A new app gets newer libraries than an existing one has
 *   --keep                keep the app, and leave the real cluster running
 */
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { delimiter, join } = require('node:path');
const { parseArgs } = require('node:util');
const { withPortal } = require('./lib/adoptedPortal');
const { run } = require('./lib/commands');
const { NEWEST_HOST_NODE, ensureHostNode } = require('./lib/hostNode');
const { until } = require('./lib/product');
const { durations, seconds, step } = require('./lib/progress');
const { inRoot, readSettings, root } = require('./lib/settings');
const { onStopSignals } = require('./lib/signals');
const { Supervisor } = require('./lib/Supervisor');
const { runInTerminal } = require('./lib/terminal');
const cluster = require('./lib/testCluster');
const { install, toolsFor } = require('./lib/toolchain');

const PORTS = {
  cluster: 23100,
  backend: 23117,
  pages: 23118,
  deployed: 23119,
};
const RELEASE_ON_1_55 = '47d01907';
const GUIDE = fs.readFileSync(
  inRoot('docs/how-to/add-to-backstage.md'),
  'utf8',
);

/** A command of the guide, as a list of words. Throws if the guide does not have it. */
function guided(command) {
  if (GUIDE.includes(command)) return command.split(' ');
  throw new Error(`The guide does not have the command \`${command}\`.`);
}

/** The changed lines of the Backstage, without the lockfile and new files. */
const changedLines = folder =>
  execFileSync('git', ['diff', '--shortstat', '--', '.', ':!yarn.lock'], {
    cwd: folder,
    encoding: 'utf8',
  }).trim();

/** Yarn has to be in the PATH. This is the project's own. */
function withYarn(env, folder) {
  const bin = join(folder, 'bin');
  const [release] = fs.readdirSync(inRoot('.yarn/releases'));
  const program = inRoot('.yarn/releases', release);
  fs.mkdirSync(bin);
  fs.writeFileSync(
    join(bin, 'yarn'),
    `#!/bin/sh\nexec node ${program} "$@"\n`,
    {
      mode: 0o755,
    },
  );
  return { ...env, PATH: [bin, env.PATH].join(delimiter) };
}

const INSTALLER = `agent-workloads-installer-${require('../package.json').version}.tgz`;

/** Hides the checkout from a command of the installer, apart from the Node.js in it. */
function withoutCheckout(script) {
  if (!script.includes(INSTALLER)) return script;
  const quote = text => `'${text.replaceAll("'", "'\\''")}'`;
  const mounts = fs
    .readdirSync(root, { withFileTypes: true })
    .filter(entry => entry.isDirectory() && entry.name !== '.tools')
    .map(({ name }) => `mount -t tmpfs none ${quote(inRoot(name))}\n`);
  // npx asks before it runs a package that isn't installed.
  return `npm_config_yes=true unshare --mount bash -eo pipefail -c ${quote(mounts.join('') + script)}`;
}

/** Packages are installed only after this file loads. */
const requireTypeScript = file =>
  require('tsx/cjs/api').require(inRoot(file), __filename);

/** Gives `work` a terminal in the app's folder, and a cluster that has nothing but Argo. */
async function onNewCluster({ folder, env, command, ...context }, work) {
  const { tools, settings, signal } = context;
  const dir = cluster.clusterDir();
  cluster.claimCluster();
  if (cluster.isRunning())
    throw new Error(
      'This needs a new cluster. Run `npm run cluster:down` first.',
    );
  await cluster.fetchTools(context);
  await cluster.clusterDown({ tools, wipe: true });
  try {
    await cluster.clusterUp({ ...context, last: 'argo.sh' });
    env.KUBECONFIG = cluster.kubeconfigOf(dir);
    env.PATH = [join(dir, 'bin'), env.PATH].join(delimiter);
    const whileServing = ports => (script, use) =>
      withPortal(
        { folder, ports, person: 'guest', script, env, settings, signal },
        urls => step(`using ${urls.pages}`, () => use(urls)),
      );
    const adopter = {
      folder,
      shell: script =>
        step(script.split('\n')[0], () =>
          command(['bash', '-ec', withoutCheckout(script)], folder),
        ),
      confirm: script =>
        step(script.split('\n')[0], () =>
          runInTerminal(withoutCheckout(script), {
            question: '(y/N)',
            answer: 'y',
            cwd: folder,
            env,
          }),
        ),
      whileRunning: whileServing(PORTS),
      whileForwarding: whileServing({
        backend: PORTS.deployed,
        pages: PORTS.deployed,
      }),
      deployedPort: PORTS.deployed,
    };
    await work(adopter, join(dir, 'chromium/chrome.sh'));
  } finally {
    if (!context.keep) await cluster.clusterDown({ tools, wipe: true });
  }
}

/** Follows install.md, and by default goes on to production. */
async function connectWithScript(context) {
  const pictures = inRoot('.agent-workloads');
  fs.mkdirSync(pictures, { recursive: true });
  const story = context.isNew ? 'followInstallGuide' : 'goToProduction';
  await onNewCluster(context, (adopter, chrome) =>
    requireTypeScript(`e2e/adopt/${story}.ts`)[story](adopter, {
      chrome,
      pictures,
      repository: root,
    }),
  );
  const picture = join(pictures, 'adopted-gate.png');
  return { lines: changedLines(context.folder), picture };
}

/** Follows "Install only approval requests" and connect-a-namespace.md in an installed app. */
async function addApprovals(context) {
  const { folder, command, isLatest } = context;
  const read = name => fs.readFileSync(join(folder, name), 'utf8');
  await step('installing the Backstage', () =>
    command(['yarn', 'install'], folder),
  );
  await command(['git', 'add', '--all'], folder);
  const lockfile = read('yarn.lock');
  const picture = inRoot('.agent-workloads/adopted-gate.png');
  await onNewCluster(context, async (adopter, chrome) => {
    await requireTypeScript('e2e/adopt/followGuide.ts').followGuide(
      fs.readFileSync(inRoot('docs/how-to/other-ways-to-install.md'), 'utf8'),
      adopter,
      { picture, chrome },
    );
    await requireTypeScript('e2e/adopt/connectNamespace.ts').connectNamespace(
      adopter,
      { chrome, picture: inRoot('.agent-workloads/connected-gate.png') },
    );
  });
  const copies = requireTypeScript(
    'e2e/adopt/backstageVersions.ts',
  ).findSecondCopies(lockfile, read('yarn.lock'));
  const message = `Second copies of Backstage's packages: ${
    copies.join(', ') || 'none'
  }`;
  if (isLatest && copies.length > 0) throw new Error(message);
  console.log(message);
  return { lines: changedLines(folder), picture };
}

async function test(options, temporary, signal) {
  const { 'create-app': createApp } = options;
  const folder = join(temporary, 'my-backstage');
  const settings = readSettings({
    AGENT_WORKLOADS_DATA_DIR: join(temporary, 'cluster'),
    AGENT_WORKLOADS_PORT_BASE: String(PORTS.cluster),
  });
  const tools = await install(settings, signal);
  const host = toolsFor(
    await step(`getting Node.js ${NEWEST_HOST_NODE} for the Backstage`, () =>
      ensureHostNode(NEWEST_HOST_NODE),
    ),
  );
  const env = {
    ...withYarn(host.env, temporary),
    AGENT_WORKLOADS_DATA_DIR: settings.dataDir,
    AGENT_WORKLOADS_PORT_BASE: String(PORTS.cluster),
    BACKSTAGE_APP_NAME: 'my-backstage',
    // Otherwise `yarn add` asks a search service for @types packages, and crashes without the internet.
    YARN_TS_ENABLE_AUTO_TYPES: 'false',
  };
  const supervisor = new Supervisor(settings, error => {
    console.error(error.message);
  });
  let commands = 0;
  const command = ([program, ...args], cwd = root) => {
    commands += 1;
    const logFile = join(settings.logsDir, `${commands}-${program}.log`);
    return run(program, args, { env, cwd, logFile, signal });
  };
  try {
    await step('packing', () => command(guided('npm run pack')));
    await step('making a Backstage', () =>
      command([
        ...['npx', '-y', `@backstage/create-app@${createApp}`],
        ...['--path', folder, '--skip-install'],
      ]),
    );
    const { version } = JSON.parse(
      fs.readFileSync(join(folder, 'backstage.json'), 'utf8'),
    );
    fs.copyFileSync(inRoot('tarballs', INSTALLER), join(folder, INSTALLER));
    console.log(`This is Backstage ${version}.`);
    if (options.latest)
      await step('raising its packages', () =>
        requireTypeScript('e2e/adopt/backstageVersions.ts').raiseBackstage(
          folder,
        ),
      );
    if (options.locked)
      fs.writeFileSync(
        join(folder, 'yarn.lock'),
        execFileSync('git', ['show', `${RELEASE_ON_1_55}:yarn.lock`], {
          cwd: root,
          maxBuffer: Infinity,
        }),
      );
    // An existing app has a lockfile without the plugins' own ranges, and Yarn has sorted its dependencies.
    await step('locking its packages', async () => {
      await command(['yarn', 'install', '--mode=update-lockfile'], folder);
      await command(['git', 'commit', '--all', '--message=Install'], folder);
    });
    if (!options.example) {
      const context = {
        tools,
        settings,
        signal,
        isLatest: options.latest,
        isNew: options.new,
        keep: options.keep,
      };
      const follow = options.approvals ? addApprovals : connectWithScript;
      return await follow({ ...context, folder, env, command });
    }
    await step('starting the cluster', async () => {
      const [npm, ...args] = guided('npm run dev-cluster');
      supervisor.start('dev-cluster', npm, args, {
        ...env,
        PATH: tools.env.PATH,
      });
      const file = join(settings.dataDir, 'backstage.yaml');
      await until('The cluster', async () => fs.existsSync(file), {
        timeoutMs: 300_000,
        signal,
      });
    });
    await step('adding the plugins', async () => {
      const add = guided(
        'node scripts/add-to-backstage.js ../my-backstage --example',
      );
      // The guide has the clone beside the Backstage.
      const cwd = join(temporary, 'clone');
      fs.mkdirSync(cwd);
      fs.symlinkSync(inRoot('scripts'), join(cwd, 'scripts'));
      const line = add.join(' ');
      await runInTerminal(line, { question: '(y/N)', answer: 'y', cwd, env });
    });
    const lines = changedLines(folder);
    await step('yarn install', () => command(guided('yarn install'), folder));
    const { endpoints } = JSON.parse(
      fs.readFileSync(join(settings.dataDir, 'cluster.json'), 'utf8'),
    );
    const as = (person, work) =>
      withPortal({ folder, ports: PORTS, person, env, settings, signal }, work);
    const people = requireTypeScript('e2e/firstRun.ts');
    await as('rita', ({ backend }) =>
      step('Rita launches', () => people.launch(backend, endpoints.shop)),
    );
    const picture = inRoot('.agent-workloads/adopted-gate.png');
    await as('adam', async ({ backend, pages }) => {
      await step('Adam looks at the gate', () =>
        people.lookAtGate(pages, { chrome: endpoints.chrome, picture }),
      );
      await step('Adam approves', () => people.approve(backend));
    });
    return { lines, picture };
  } finally {
    await supervisor.stop();
  }
}

async function main() {
  const { values } = parseArgs({
    options: {
      example: { type: 'boolean', default: false },
      new: { type: 'boolean', default: false },
      approvals: { type: 'boolean', default: false },
      latest: { type: 'boolean', default: false },
      locked: { type: 'boolean', default: false },
      'create-app': { type: 'string', default: '0.9.2' },
      keep: { type: 'boolean', default: false },
    },
  });
  const since = Date.now();
  const abort = new AbortController();
  const stop = () => abort.abort(new Error('Stopped.'));
  onStopSignals(stop, () => process.exit(130));
  const temporary = fs.mkdtempSync(join(tmpdir(), 'agent-workloads-adopter-'));
  try {
    const { lines, picture } = await test(values, temporary, abort.signal);
    console.log(`\n${durations()}\n\nThe gate: ${picture}`);
    console.log(`Changed in the Backstage: ${lines}`);
    console.log(`All of it took ${seconds(since)}.`);
  } finally {
    if (values.keep) console.log(`Everything is still in ${temporary}.`);
    else fs.rmSync(temporary, { recursive: true, force: true });
  }
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
