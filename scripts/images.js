'use strict';
/** `npm run images`: makes the container images of a release, with a bill of materials for each. */
const { parseArgs } = require('node:util');
const {
  IMAGES,
  buildImage,
  findBuilder,
  preparePortal,
  writeSbom,
} = require('./lib/images');
const { readSettings } = require('./lib/settings');
const { onStopSignals } = require('./lib/signals');
const { prepareCluster } = require('./lib/toolchain');

const USAGE = `Usage: npm run images -- --tag TAG [--push REGISTRY] [--node IMAGE] [--change-node IMAGE]
       npm run images -- --prepare

Makes the images agent-steps (the steps of the web analysis), change-steps (the steps that change a component, with Git and a
shell) and portal (a Backstage with the plugins), and dist/*.cdx.json with the packages of each.
It needs docker, podman or buildah, and the npm registry.

  --tag TAG          version of the images
  --push REGISTRY    name them REGISTRY/…, e.g. registry.example.com/agents, and push them. Log in first.
  --node IMAGE       start from this image with Node.js 26; default: the one that the Dockerfiles name
  --change-node IMAGE  the same for change-steps, which needs a Debian image
  --prepare          only make the files that the Dockerfiles copy, and with --tag the SBOMs`;

const OPTIONS = {
  tag: { type: 'string' },
  push: { type: 'string' },
  node: { type: 'string' },
  'change-node': { type: 'string' },
  prepare: { type: 'boolean', default: false },
  help: { type: 'boolean', short: 'h' },
};

function readOptions(args) {
  const fail = message => {
    throw new Error(`${message}\n\n${USAGE}`);
  };
  let values;
  try {
    ({ values } = parseArgs({ args, options: OPTIONS }));
  } catch (error) {
    return fail(error.message);
  }
  const { tag, push, prepare, help } = values;
  if (help || (prepare && tag === undefined)) return values;
  if (!/^\w[\w.-]{0,127}$/.test(tag ?? ''))
    fail(
      tag === undefined
        ? '--tag is missing.'
        : `--tag: "${tag}" is no tag of an image.`,
    );
  if (push !== undefined && !/^[a-z0-9][\w.:/-]*\w$/.test(push))
    fail(
      `--push: "${push}" is no registry. Leave out https:// and the last /.`,
    );
  return values;
}

async function main() {
  const options = readOptions(process.argv.slice(2));
  const { tag, push, prepare, help } = options;
  if (help) {
    console.log(USAGE);
    return;
  }
  const builder = prepare ? undefined : findBuilder();
  const abort = new AbortController();
  onStopSignals(
    name => abort.abort(new Error(`stopped by ${name}`)),
    () => process.exit(130),
  );
  const { signal } = abort;
  const settings = readSettings();
  const { logsDir } = settings;
  const tools = await prepareCluster(settings, signal);
  await preparePortal({ tools, logsDir, signal });
  if (prepare && !tag) return;
  const made = [];
  for (const name of Object.keys(IMAGES)) {
    const ref = `${push ?? 'agent-workloads'}/${name}:${tag}`;
    const node = options[name === 'change-steps' ? 'change-node' : 'node'];
    if (!prepare) {
      await buildImage(name, ref, { builder, node, push, logsDir, signal });
      made.push(ref);
    }
    made.push(await writeSbom(name, tag, { tools, logsDir, signal }));
  }
  console.log(made.join('\n'));
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
