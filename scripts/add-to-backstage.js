'use strict';
/** Adds the plugins to a Backstage. It shows each changed line, and writes after a yes. */
const { spawnSync } = require('node:child_process');
const { randomBytes } = require('node:crypto');
const fs = require('node:fs');
const { join, resolve } = require('node:path');
const { createInterface } = require('node:readline/promises');
const { parseArgs } = require('node:util');
const adoption = require('./lib/adoption');
const { inRoot, readSettings } = require('./lib/settings');

const USAGE = `Usage: node scripts/add-to-backstage.js FOLDER [options]

Adds Agent Workloads to the Backstage in FOLDER. It shows what it changes, and asks before it writes.

  --example          for a first try: example people, templates, and the cluster of \`npm run dev-cluster\`
  --from SOURCE      vendor (default): the tarballs of \`npm run pack\`, copied to FOLDER/vendor
                     registry: the package registry of your Backstage
                     a git address: the branch that \`scripts/release-branch.js\` made, e.g. https://example.com/a.git#release
  --kubeconfig FILE  account of the portal in your cluster. Default: \${AGENT_WORKLOADS_KUBECONFIG}
  --approvers REF    who approves. Default: group:default/approvers
  --yes              writes without a question`;

const OPTIONS = {
  example: { type: 'boolean', default: false },
  from: { type: 'string', default: 'vendor' },
  kubeconfig: { type: 'string', default: '${AGENT_WORKLOADS_KUBECONFIG}' },
  approvers: { type: 'string', default: 'group:default/approvers' },
  yes: { type: 'boolean', default: false },
  help: { type: 'boolean', short: 'h', default: false },
};

/** Reads a file that a command writes. If it is missing, names the command. */
function made(file, command) {
  if (fs.existsSync(file)) return fs.readFileSync(file, 'utf8');
  throw new Error(`There is no ${file}. First run \`${command}\`.`);
}

/** Where yarn finds our packages, and the versions that Backstage itself needs. */
function resolutionsFrom(source) {
  if (source === 'vendor') {
    const file = inRoot('tarballs/resolutions.json');
    return JSON.parse(made(file, 'npm run pack')).resolutions;
  }
  const { resolutions } = require(inRoot('package.json'));
  const pins = { 'better-sqlite3': resolutions['better-sqlite3'] };
  if (source === 'registry') return pins;
  const [address, branch = 'release'] = source.split('#');
  const names = fs
    .readdirSync(inRoot('plugins'))
    .map(plugin => require(inRoot('plugins', plugin, 'package.json')).name);
  return {
    ...Object.fromEntries(
      names.map(name => [name, `${address}#head=${branch}&workspace=${name}`]),
    ),
    ...pins,
  };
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

/** The new text of each file that changes. */
function changesFor(options, resolutions, read) {
  const { version } = require(inRoot('plugins/agent-workloads/package.json'));
  const range = `^${version}`;
  const manifest = JSON.parse(read('packages/backend/package.json'));
  const packages = adoption.backendPackages(manifest);
  // People keep their section in any of the config files. That of the example must not keep them from a real one.
  const hasOwn = file =>
    adoption.hasSection(read(file), 'agentWorkloads') &&
    !read(file).includes('- name: embedded');
  const isConfigured =
    !hasOwn('app-config.yaml') && options.configs.some(hasOwn);
  const pins = { ...resolutions, ...adoption.versionsFor(manifest) };
  const sections = options.example
    ? [made(options.embedded, 'npm run dev-cluster'), adoption.PERSON_SECTION]
    : [adoption.keySection(randomBytes(32).toString('hex'))];
  const changes = {
    'package.json': text => adoption.withResolutions(text, pins),
    'packages/app/package.json': text =>
      adoption.withDependencies(text, [adoption.PLUGIN], range),
    'packages/backend/package.json': text =>
      adoption.withDependencies(text, packages, range),
    'packages/backend/src/index.ts': text =>
      adoption.withBackendLines(text, packages),
    ...((options.example || !isConfigured) && {
      'app-config.yaml': text =>
        options.example
          ? adoption.withExample(text)
          : adoption.withSection(text, adoption.clusterSection(options)),
      'app-config.local.yaml': text =>
        sections.reduce(adoption.withSection, text),
    }),
    '.gitignore': adoption.withLocalConfigIgnored,
    ...(options.from === 'vendor' && {
      'packages/backend/Dockerfile': adoption.withVendorInImage,
    }),
    ...(options.from === 'registry' && {
      '.yarnrc.yml': adoption.withNewVersions,
    }),
  };
  return Object.entries(changes)
    .map(([file, change]) => [file, read(file), change(read(file))])
    .filter(([, before, after]) => before !== after);
}

/** Shows a difference as `git diff` does. */
function show([file, before, after], folder) {
  const labels = ['--label', file, '--label', file];
  const { stdout } = spawnSync(
    'diff',
    ['-U0', ...labels, join(folder, file), '-'],
    { input: after, encoding: 'utf8' },
  );
  console.log(before === '' ? `new file ${file}\n${after}` : stdout);
}

async function agreed() {
  if (!process.stdin.isTTY) return false;
  const terminal = createInterface({
    input: process.stdin,
    output: process.stdout,
  });
  const answer = await terminal.question('Write these changes? (y/N) ');
  terminal.close();
  return /^y(es)?$/i.test(answer.trim());
}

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
  const folder = resolve(positionals[0]);
  for (const file of [
    'packages/app/package.json',
    'packages/backend/src/index.ts',
  ]) {
    if (fs.existsSync(join(folder, file))) continue;
    throw new Error(
      `${folder} is not the root of a Backstage: there is no ${file}.`,
    );
  }
  const read = file => {
    const path = resolve(folder, file);
    return fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : '';
  };
  const embedded = join(readSettings().dataDir, 'backstage.yaml');
  const resolutions = resolutionsFrom(values.from);
  const copies = copiesFor(values, resolutions);
  const configs = fs
    .readdirSync(folder)
    .filter(name => /^app-config.*\.ya?ml$/.test(name));
  const changes = changesFor(
    { ...values, embedded, configs },
    resolutions,
    read,
  );
  for (const change of changes) show(change, folder);
  for (const [, target] of copies) console.log(`copy ${target}`);
  if (changes.length === 0) console.log('No line changes.');
  const local = 'app-config.local.yaml';
  const [, , kept = read(local)] =
    changes.find(([file]) => file === local) ?? [];
  if (values.example && !kept.includes(read(embedded).trim())) {
    console.log(
      `${local} keeps its own section agentWorkloads. To use the embedded cluster, replace it with ${embedded}.`,
    );
  }
  if (!values.yes && !(await agreed())) {
    console.log('Nothing was written. With --yes, there is no question.');
    return;
  }
  if (copies.length > 0) copyAll(copies, folder);
  for (const [file, , after] of changes) {
    fs.writeFileSync(join(folder, file), after);
  }
  const app = JSON.parse(read('packages/app/package.json'));
  const config = ['app-config.local.yaml', 'app-config.yaml'].map(read);
  console.log(`${adoption.linesForApp(app, config.join('\n'), fieldNames())}
Next, in ${folder}:
  yarn install
  yarn start
Then open ${adoption.addressOfApp(
    config,
  )}/agent-workloads/setup. It says what is missing.`);
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
