'use strict';
/** Adds the plugins to a Backstage, and can connect a namespace. It shows each change, and makes it after a yes. */
const { spawnSync } = require('node:child_process');
const fs = require('node:fs');
const { join, resolve } = require('node:path');
const { createInterface } = require('node:readline/promises');
const { parseArgs } = require('node:util');
const adoption = require('./lib/adoption');
const { AppFolder } = require('./lib/connect/AppFolder');
const {
  describeNotifications,
  getStartCommand,
} = require('./lib/connect/describeStart');
const { buildAgentConfig } = require('./lib/connect/baseConfig');
const {
  parseAccount,
  parseAdministrators,
  parseApprovers,
  parseRequest,
} = require('./lib/connect/parseRequest');
const { listPins } = require('./lib/connect/pins');
const {
  SECRETS_FILE,
  generateMissingKeys,
  listUnsetVariables,
  maskSecrets,
} = require('./lib/connect/secrets');
const { inRoot, readSettings } = require('./lib/settings');

const USAGE = `Usage: node scripts/add-to-backstage.js FOLDER [options]

Adds Agent Workloads to the Backstage in FOLDER. It shows what it will change, and asks first.
Run it again to check an installation. From a newer checkout, that upgrades the packages and the cluster's manifests.

To connect a namespace with Argo workflows (run it again to add to the connection, or for another namespace):
  --connect NAMESPACE  shows its runs, read-only. Uses kubectl, and installs the CRDs and roles if they are missing
  --owner GROUP        the catalog group that owns its runs. It reads their logs, controls them, and hears when they fail
  --approvers GROUP    who approves at its gates. This lets Backstage create and change its Workflows
  --template NAME[:PARAMETER,...]
                       a WorkflowTemplate that users can launch, with the parameters that they may set. Repeatable
  --launchers GROUP,...
                       who may launch these templates. '{owner}' is the owner, and '*' every user
                       Default: the owner and the administrators
  --start-gate         makes every launch of these templates wait for the approvers before it starts
  --retry              lets users retry a run from its failed step

Other options:
  --administrators GROUP,...
                       adds groups or users who control every namespace, and manage environments. '*' is every user
                       Needed with a provisioner, and for a new installation without --connect
  --service-account NAMESPACE/NAME
                       makes the account of Backstage's pod the backend's identity, so production needs no token
  --context NAME       kubectl's context. Default: the current one. With --connect, a new cluster is added under this name
  --modules NAME,...   adds optional modules: catalog, scaffolder, search
                       Default: none with --connect, and otherwise those whose plugins a new installation has
  --config-only        leaves the packages alone, so FOLDER needn't be a Backstage's source
  --example            for a first try: example people, templates, and the cluster of \`npm run dev-cluster\`
  --from SOURCE        vendor (default): the tarballs of \`npm run pack\`, copied to FOLDER/vendor
                       registry: the package registry of your Backstage
                       a git address: the branch that \`scripts/release-branch.js\` made, e.g. https://example.com/a.git#release
  --kubeconfig FILE    the backend's credentials for your cluster
                       Default: its service account's token with --connect, and otherwise \${AGENT_WORKLOADS_KUBECONFIG}
  --approvers GROUP,...
                       without --connect, the default approvers of agents and approval requests. Also adds their settings
                       Default for a new installation: group:default/approvers
  --yes                doesn't ask`;

const DOCKERFILE = 'packages/backend/Dockerfile';

const OPTIONS = {
  example: { type: 'boolean', default: false },
  from: { type: 'string', default: 'vendor' },
  kubeconfig: { type: 'string' },
  approvers: { type: 'string' },
  connect: { type: 'string' },
  owner: { type: 'string' },
  template: { type: 'string', multiple: true },
  launchers: { type: 'string' },
  administrators: { type: 'string' },
  'start-gate': { type: 'boolean' },
  retry: { type: 'boolean' },
  context: { type: 'string' },
  'service-account': { type: 'string' },
  modules: { type: 'string' },
  'config-only': { type: 'boolean' },
  yes: { type: 'boolean', default: false },
  help: { type: 'boolean', short: 'h', default: false },
};

/** Reads a file that a command writes. If it is missing, names the command. */
function made(file, command) {
  if (fs.existsSync(file)) return fs.readFileSync(file, 'utf8');
  throw new Error(`There is no ${file}. First run \`${command}\`.`);
}

/** Where yarn finds our packages. */
function resolutionsFrom(source) {
  if (source === 'vendor') {
    const file = inRoot('tarballs/resolutions.json');
    const { resolutions } = JSON.parse(made(file, 'npm run pack'));
    return Object.fromEntries(
      Object.entries(resolutions).filter(([name]) =>
        name.startsWith('@agent-workloads/'),
      ),
    );
  }
  if (source === 'registry') return {};
  const [address, branch = 'release'] = source.split('#');
  const names = fs
    .readdirSync(inRoot('plugins'))
    .map(plugin => require(inRoot('plugins', plugin, 'package.json')).name);
  return Object.fromEntries(
    names.map(name => [name, `${address}#head=${branch}&workspace=${name}`]),
  );
}

/** The files to copy, as pairs of source and target. */
function copiesFor({ from, example }, resolutions) {
  const tarballs = Object.values(resolutions)
    .filter(place => from === 'vendor' && place.startsWith('file:./'))
    .map(place => place.replace('file:./', ''))
    .map(file => [inRoot('tarballs', file.replace('vendor/', '')), file]);
  const examples = ['templates', 'examples/org'].map(folder => [
    inRoot(folder),
    join('vendor/example', folder.replace('examples/', '')),
  ]);
  return [...tarballs, ...(example ? examples : [])];
}

/** True if a copy would change nothing. */
const isCopied = (source, target) =>
  fs.statSync(target, { throwIfNoEntry: false })?.isFile() &&
  fs.readFileSync(source).equals(fs.readFileSync(target));

/** Edits the files that name the packages, and returns what must be copied, and why it forces versions. */
function addPackages(app, options) {
  for (const file of [
    'packages/app/package.json',
    'packages/backend/src/index.ts',
  ]) {
    if (fs.existsSync(join(app.path, file))) continue;
    throw new Error(
      `${app.path} is not the root of a Backstage: there is no ${file}.`,
    );
  }
  const resolutions = resolutionsFrom(options.from);
  const { version } = require(inRoot('plugins/agent-workloads/package.json'));
  const range = `^${version}`;
  const manifest = JSON.parse(app.read('packages/backend/package.json'));
  const packages = adoption.backendPackages(
    manifest,
    options.modules?.split(',') ?? (options.connect ? [] : undefined),
  );
  const chosen = JSON.parse(app.read('package.json')).resolutions ?? {};
  const pins = listPins(manifest, {
    lockfile: app.read('yarn.lock'),
    nodeVersion: process.versions.node,
  }).filter(({ name }) => !(name in chosen));
  const wanted = {
    ...resolutions,
    ...Object.fromEntries(pins.map(pin => [pin.name, pin.version])),
  };
  const changes = {
    'package.json': text => adoption.withResolutions(text, wanted),
    'packages/app/package.json': text =>
      adoption.withDependencies(text, [adoption.PLUGIN], range),
    'packages/backend/package.json': text =>
      adoption.withDependencies(text, packages, range),
    'packages/backend/src/index.ts': text =>
      adoption.withBackendLines(text, packages),
    ...(options.from === 'vendor' && {
      [DOCKERFILE]: adoption.withVendorInImage,
    }),
    ...(options.from === 'registry' && {
      '.yarnrc.yml': adoption.withNewVersions,
    }),
  };
  for (const [file, change] of Object.entries(changes)) app.edit(file, change);
  const copies = copiesFor(options, resolutions);
  const isCurrent = copies.every(([from, to]) =>
    isCopied(from, join(app.path, to)),
  );
  return {
    copies: isCurrent ? [] : copies,
    reasons: [
      ...adoption.describeDowngrade(manifest, version),
      ...(isCurrent || options.from !== 'vendor'
        ? []
        : adoption.describeMissingVendor(app.read(DOCKERFILE))),
      ...pins.map(
        pin =>
          `package.json forces ${pin.name} ${pin.version}, because ${pin.reason}.`,
      ),
    ],
  };
}

/** A plan that leaves the cluster alone. */
const localPlan = (keys, lines = []) => ({
  lines,
  changesCluster: false,
  secretNames: Object.keys(keys),
  apply: () => keys,
});

/** Agents' templates and MCP clients use Backstage's actions. Lists aren't merged, so people add to theirs themselves. */
function describeActionSources(app) {
  const isListed = app.configFiles.some(file =>
    /^ +pluginSources:(?:.*|(?:.*\n *[-#])+.*)agent-workloads/m.test(
      app.read(file).replaceAll('\r', ''),
    ),
  );
  return isListed
    ? []
    : [
        'Add agent-workloads and scaffolder to the list backend.actions.pluginSources, so that MCP clients get the tools, and approved templates can run.',
      ];
}

function planExample(app) {
  const local = 'app-config.local.yaml';
  const file = join(readSettings().dataDir, 'backstage.yaml');
  const embedded = made(file, 'npm run dev-cluster');
  app.edit('app-config.yaml', adoption.withExample);
  app.edit(local, text =>
    [embedded, adoption.PERSON_SECTION].reduce(adoption.withSection, text),
  );
  app.ignore('*.local.yaml');
  const note = `${local} keeps its own section agentWorkloads. To use the embedded cluster, replace it with ${file}.`;
  const hasExample = app
    .read(local)
    .replaceAll('\r', '')
    .includes(embedded.trim());
  return localPlan({}, [
    ...(hasExample ? [] : [note]),
    ...describeActionSources(app),
  ]);
}

async function planAgents(app, options, named) {
  const { kubeconfig = '${AGENT_WORKLOADS_KUBECONFIG}' } = options;
  const approvers = parseApprovers(options.approvers ?? 'approvers').join(', ');
  const configs = app.configFiles.map(file => app.read(file));
  // People keep their section in any of the config files. That of the example must not keep them from a real one.
  const isOwn = text =>
    adoption.hasSection(text, 'agentWorkloads') &&
    !text.includes('- name: embedded');
  if (configs.some(isOwn)) return planRerun(app, options);
  const stray = ['context', 'service-account', 'config-only'].find(
    name => name in options,
  );
  if (stray)
    throw new Error(
      `For a new installation, --${stray} needs --connect NAMESPACE.`,
    );
  const administrators =
    named ??
    (await askForAdministrators(
      'Agents run in environments, which only administrators can create and govern.',
      options,
    ));
  const config = buildAgentConfig({ kubeconfig, approvers, administrators });
  app.edit('app-config.yaml', text => adoption.withSection(text, config));
  const hasKey = section =>
    configs.some(text => new RegExp(`^ +${section}:`, 'm').test(text));
  const known = app.readVariables();
  const keys = generateMissingKeys(hasKey, known);
  const unset = listUnsetVariables([config], { ...known, ...keys });
  const lines = [
    ...(unset.length > 0
      ? [`Before you start Backstage, set ${unset.join(', ')}.`]
      : []),
    ...describeActionSources(app),
  ];
  return { ...localPlan(keys, lines), isComplete: true };
}

/** Only a plan for a cluster needs the clone's packages, for YAML. */
function requirePlanner(name, member = name) {
  made(inRoot('node_modules/yaml/package.json'), 'npm run pack');
  return require(`./lib/connect/${name}`)[member];
}

async function askForAdministrators(reason, { yes }) {
  const answer = yes
    ? ''
    : await ask(`${reason}\nWhich groups or users are administrators? `);
  if (answer) return parseAdministrators(answer);
  throw new Error(
    `${reason} Add --administrators GROUP, a group in the catalog.`,
  );
}

/** Returns the lines for the plan. Unless it must add somebody, a config that it can't edit doesn't stop an upgrade. */
async function addAdministrators(app, options, named) {
  const add = refs => requirePlanner('planAdministrators')(app, refs);
  if (named) return add(named);
  let file;
  try {
    file = requirePlanner('planAdministrators', 'findUnusableProvisioner')(app);
    if (!file) return add([]);
  } catch (error) {
    return [`The administrators weren't checked. ${error.message}`];
  }
  return add(
    await askForAdministrators(
      `${file} has a provisioner, which only administrators can use.`,
      options,
    ),
  );
}

/** Returns the lines for the plan. Unless an option asks for the settings, a config that it can't edit stops nothing. */
function addSettings(app, options) {
  const approvers = parseApprovers(options.approvers);
  const defaultApprovers = options.connect ? undefined : approvers;
  try {
    requirePlanner('planSettings')(app, {
      canLaunch: Boolean(approvers),
      defaultApprovers,
    });
    return [];
  } catch (error) {
    if (defaultApprovers) throw error;
    return [`The other settings weren't checked. ${error.message}`];
  }
}

/** The packages can be upgraded without a cluster, unless an option asks for one. */
function planRerun(app, options) {
  const { context } = options;
  const account = parseAccount(options);
  try {
    return requirePlanner('planRerun')(app, { context, account });
  } catch (error) {
    if (context || account || options['config-only']) throw error;
    const lines = [
      `The cluster's CRDs and roles weren't checked. ${error.message}`,
      'Update them before you start a newer backend. See docs/how-to/upgrade.md.',
    ];
    return { ...localPlan({}, lines), leavesWork: true };
  }
}

/** Shows a difference as `git diff` does. */
function show([file, before, after], folder) {
  const labels = ['--label', file, '--label', file];
  const { stdout } = spawnSync(
    'diff',
    ['-U0', ...labels, join(folder, file), '-'],
    { input: after, encoding: 'utf8' },
  );
  const text =
    before === '' ? `new file ${file}\n${after}` : stdout ?? `change ${file}`;
  console.log(file.startsWith('app-config') ? maskSecrets(text) : text);
}

/** Without a terminal, the answer is empty. */
async function ask(question) {
  if (!process.stdin.isTTY) return '';
  const terminal = createInterface({
    input: process.stdin,
    output: process.stdout,
  });
  const answer = await terminal.question(question);
  terminal.close();
  return answer.trim();
}

const agreed = async () =>
  /^y(es)?$/i.test(await ask('Make these changes? (y/N) '));

/** Copies into `vendor`, and removes the tarballs of an earlier version. */
function copyAll(copies, folder) {
  const vendor = join(folder, 'vendor');
  fs.mkdirSync(vendor, { recursive: true });
  for (const name of fs.readdirSync(vendor)) {
    if (/^agent-workloads-.*\.tgz$/.test(name)) fs.rmSync(join(vendor, name));
  }
  for (const [source, target] of copies) {
    fs.cpSync(source, join(folder, target), { recursive: true });
  }
}

const fieldNames = () =>
  fs
    .readFileSync(inRoot('plugins/agent-workloads/src/legacyFields.ts'), 'utf8')
    .match(/(?<=^export const )\w+/gm);

async function main() {
  const { values, positionals } = parseArgs({
    options: OPTIONS,
    allowPositionals: true,
  });
  if (values.help || positionals.length !== 1) {
    console.log(USAGE);
    process.exitCode = values.help ? 0 : 2;
    return;
  }
  const request = parseRequest(values);
  const account = parseAccount(values);
  const administrators =
    values.administrators === undefined
      ? undefined
      : parseAdministrators(values.administrators);
  if (values['config-only'] && (values.modules !== undefined || values.example))
    throw new Error(
      "--config-only adds no packages, so it can't be used with --modules or --example.",
    );
  const app = new AppFolder(resolve(positionals[0]));
  const { copies = [], reasons = [] } = values['config-only']
    ? {}
    : addPackages(app, values);
  let plan;
  if (request) plan = requirePlanner('planConnection')(app, request);
  else
    plan = values.example
      ? planExample(app)
      : await planAgents(app, values, administrators);
  const notes = await addAdministrators(
    app,
    values,
    plan.isComplete ? undefined : administrators,
  );
  if (!plan.isComplete && !values.example)
    notes.push(...addSettings(app, values));
  const hasSecrets = plan.secretNames.length > 0;
  if (hasSecrets) app.protectSecrets();

  const changes = app.listChanges();
  for (const change of changes) show(change, app.path);
  for (const [, target] of copies) console.log(`copy ${target}`);
  if (hasSecrets)
    console.log(
      `save in ${SECRETS_FILE}, which only you can read: ${plan.secretNames.join(
        ', ',
      )}`,
    );
  console.log(['', ...reasons, ...plan.lines, ...notes, ''].join('\n'));
  const writes = hasSecrets || changes.length + copies.length > 0;
  if (!writes && !plan.changesCluster) {
    console.log(
      plan.leavesWork
        ? "The script can't fix that itself, and changed nothing."
        : 'Nothing to change.',
    );
    return;
  }
  if (!values.yes && !(await agreed())) {
    console.log(
      'Nothing was written or applied. With --yes, there is no question.',
    );
    if (request || account || administrators || values.approvers)
      process.exitCode = 1;
    return;
  }
  if (plan.changesCluster) console.log('Applying the manifests…');
  try {
    const secrets = plan.apply();
    if (copies.length > 0) copyAll(copies, app.path);
    app.save(secrets);
  } catch (error) {
    throw new Error(
      `${error.message}\nFix the cause, and run this command again to finish.`,
    );
  }
  if (hasSecrets)
    console.log(
      `Back up ${SECRETS_FILE}, and give its variables to your production backend.`,
    );
  if (values['config-only'])
    console.log(
      'Restart Backstage with this config, and check its Setup page.',
    );
  else if (account && !request && copies.length === 0)
    console.log(
      'Deploy Backstage with this config, and check its Setup page. See docs/how-to/run-in-production.md.',
    );
  else printNextSteps(app);
}

function printNextSteps(app) {
  const manifest = JSON.parse(app.read('packages/app/package.json'));
  const config = ['app-config.local.yaml', 'app-config.yaml'].map(file =>
    app.read(file),
  );
  const lines = adoption.linesForApp(manifest, config.join('\n'), fieldNames());
  console.log(`${describeNotifications(app)}${lines}
Next, in ${app.path}:
  yarn install
  ${getStartCommand(app)}
Then open ${adoption.addressOfApp(
    config,
  )}/agent-workloads/setup. It says what is missing.`);
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
