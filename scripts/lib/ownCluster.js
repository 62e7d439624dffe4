'use strict';
/** `npm start -- --context NAME`: runs the portal on an existing cluster. It creates nothing there. */
const { randomBytes } = require('node:crypto');
const fs = require('node:fs');
const { homedir } = require('node:os');
const { delimiter, dirname, join, resolve } = require('node:path');
const { run } = require('./commands');
const { answers, runPortal, startParts, untilStarted } = require('./product');
const { bold, dim, red, step } = require('./progress');
const { WITH_TYPESCRIPT, inRoot, readSettings } = require('./settings');

/** Returns the file from --kubeconfig, from $KUBECONFIG, or kubectl's default. */
function findKubeconfig({ kubeconfig, env = process.env, home = homedir() }) {
  const candidates = kubeconfig
    ? [resolve(kubeconfig)]
    : (env.KUBECONFIG ?? '').split(delimiter).filter(Boolean);
  if (candidates.length === 0) candidates.push(join(home, '.kube/config'));
  const found = candidates.filter(file => fs.existsSync(file));
  if (found.length === 1) return found[0];
  if (found.length > 1)
    throw new Error(
      `KUBECONFIG names several files. Make one of them: \`kubectl config view --flatten --minify --context NAME > portal.kubeconfig\`, and name it with --kubeconfig.`,
    );
  throw new Error(
    `There is no kubeconfig ${candidates.join(
      ' or ',
    )}. Name it with --kubeconfig FILE.`,
  );
}

/** Returns undefined before the first installation. */
function yamlParser() {
  try {
    return require('yaml').parse;
  } catch {
    return undefined;
  }
}

/**
 * Throws if the context does not exist, and lists the existing ones. Before the first installation, the portal's own
 * check does this later.
 */
function assertContext(file, context) {
  const parse = yamlParser();
  if (!parse) return;
  const contexts = parse(fs.readFileSync(file, 'utf8'))?.contexts ?? [];
  const names = contexts.map(({ name }) => name);
  if (names.includes(context)) return;
  throw new Error(
    `${file} has no context "${context}". It has: ${
      names.join(', ') || 'none'
    }.`,
  );
}

/** Turns a context's name into a valid name for clusters and folders. */
const labelOf = context =>
  context
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 63)
    .replace(/-+$/, '') || 'cluster';

/** Uses a separate data folder, because the embedded cluster has another database and other seals. */
function settingsFor({ context }, env = process.env) {
  const name = labelOf(context);
  const settings = readSettings({
    ...env,
    AGENT_WORKLOADS_DATA_DIR:
      env.AGENT_WORKLOADS_DATA_DIR || `.agent-workloads-${name}`,
  });
  const ports = env.AGENT_WORKLOADS_POSTGRES_HOST
    ? {}
    : { PostgreSQL: settings.ports.PostgreSQL };
  return { ...settings, clusterName: name, ports };
}

/** Creates the integrity key of this machine's portal once. A portal with replicas gets its key from the config. */
function integrityKey({ dataDir }) {
  const file = join(dataDir, 'secrets/integrity.key');
  if (!fs.existsSync(file)) {
    fs.mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    fs.writeFileSync(file, `${randomBytes(32).toString('hex')}\n`, {
      mode: 0o600,
    });
  }
  return fs.readFileSync(file, 'utf8').trim();
}

function describe({ what, cure }) {
  return [what, ...cure.map(line => `      ${line}`)].join('\n');
}

/** Checks the cluster. Throws one error with everything that is missing. */
async function inspect({ tools, settings, cluster, signal }) {
  const { context, kubeconfig, namespaces } = cluster;
  const kubectl = `kubectl --kubeconfig ${kubeconfig} --context ${context}`;
  const question = JSON.stringify({ kubeconfig, context, namespaces, kubectl });
  const output = await run(
    tools.node,
    [...WITH_TYPESCRIPT, inRoot('scripts/check-cluster.ts'), question],
    {
      env: tools.env,
      logFile: join(settings.logsDir, 'check-cluster.log'),
      signal,
    },
  ).catch(error => {
    throw error.output ? new Error(error.output.trim()) : error;
  });
  const result = JSON.parse(output.trim().split('\n').pop());
  if (result.problems.length === 0) return result;
  throw new Error(
    [
      `The cluster of context ${context} (${result.server}) is not ready for the portal:`,
      ...result.problems.map(one => `  ${red('✘')} ${describe(one)}`),
      '',
      'An administrator of the cluster runs what stands below each. Nothing was changed.',
    ].join('\n'),
  );
}

/** The variables for app-config.cluster.yaml. The caller's environment wins. */
function portalEnv(env, { settings, cluster, found }) {
  const { environment = {} } = found;
  return {
    AGENT_WORKLOADS_S3_ENDPOINT: environment.s3_endpoint,
    AGENT_WORKLOADS_S3_REGION: environment.s3_region,
    AGENT_WORKLOADS_INTEGRITY_KEY: integrityKey(settings),
    ...env,
    AGENT_WORKLOADS_CLUSTER_NAME: settings.clusterName,
    AGENT_WORKLOADS_KUBECONFIG: cluster.kubeconfig,
    AGENT_WORKLOADS_CONTEXT: cluster.context,
  };
}

/**
 * Writes the settings that variables cannot express. The file comes between app-config.cluster.yaml and
 * app-config.local.yaml.
 */
function writeConfig({ dataDir, clusterName }, { namespaces }, env) {
  const file = join(dataDir, 'app-config.yaml');
  const policy = env.AGENT_WORKLOADS_OPA_URL
    ? {}
    : { policy: { engine: 'built-in', opa: null } };
  // Use exactly these namespaces. `null` removes a setting of app-config.cluster.yaml.
  const config = {
    agentWorkloads: {
      namespaces,
      namespaceSelector: null,
      // With several namespaces, each request names its own.
      approvals: {
        cluster: clusterName,
        namespace: namespaces.length === 1 ? namespaces[0] : null,
      },
      ...policy,
    },
  };
  fs.writeFileSync(file, `${JSON.stringify(config, null, 2)}\n`);
  return file;
}

async function startDatabase(
  supervisor,
  { tools, settings, timeoutMs, signal },
) {
  if (process.env.AGENT_WORKLOADS_POSTGRES_HOST) return {};
  await step('starting PostgreSQL for the portal', async () => {
    const { logFile } = supervisor.start(
      'database',
      tools.node,
      [...WITH_TYPESCRIPT, inRoot('packages/dev-cluster/src/runDatabase.ts')],
      {
        ...tools.env,
        AGENT_WORKLOADS_PORT_BASE: String(settings.base),
        AGENT_WORKLOADS_DATA_DIR: settings.dataDir,
      },
    );
    const isReady = async () =>
      fs.readFileSync(logFile, 'utf8').includes('{"ready":true}');
    await untilStarted('PostgreSQL', isReady, {
      logFile,
      timeoutMs,
      signal,
    });
  });
  const { postgresPassword } = JSON.parse(
    fs.readFileSync(join(settings.dataDir, 'secrets/credentials.json'), 'utf8'),
  );
  return {
    AGENT_WORKLOADS_POSTGRES_PORT: String(settings.base + 3),
    AGENT_WORKLOADS_POSTGRES_PASSWORD: postgresPassword,
  };
}

/** Returns notes on what will not work, although the portal can start. */
async function notesOn(env, notes) {
  const endpoint = env.AGENT_WORKLOADS_S3_ENDPOINT;
  const local = fs.existsSync(inRoot('app-config.local.yaml'));
  const more = [];
  if (!endpoint && !local)
    more.push({
      what: 'No address of S3 is known: evidence and reports can not be shown.',
      cure: ['Set AGENT_WORKLOADS_S3_ENDPOINT'],
    });
  if (!env.AGENT_WORKLOADS_S3_ACCESS_KEY && !local)
    more.push({
      what: 'No credentials for S3 are set, so those of the AWS chain are tried.',
      cure: [
        'Set AGENT_WORKLOADS_S3_ACCESS_KEY and AGENT_WORKLOADS_S3_SECRET_KEY, or artifacts.s3 in app-config.local.yaml',
      ],
    });
  const reached = url =>
    answers(url).then(
      () => true,
      () => false,
    );
  if (endpoint && !local && !(await reached(endpoint)))
    more.push({
      what: `S3 at ${endpoint} does not answer from this machine.`,
      cure: [
        'Forward its port (kubectl port-forward) and set AGENT_WORKLOADS_S3_ENDPOINT=http://127.0.0.1:PORT',
      ],
    });
  return [...notes, ...more];
}

function printReady({ settings, cluster, found, notes }) {
  const { namespaces, server, user } = found;
  console.log(`
${bold('The portal is running')}

  Portal       ${bold(
    `http://localhost:${settings.portalPort}/agent-workloads`,
  )}
  Cluster      ${cluster.context} (${server}), as ${user}
  Namespaces   ${namespaces.join(', ') || 'all'}
  Logs         ${settings.logsDir}
${notes.map(note => `\n  ${bold('!')} ${describe(note)}`).join('')}
  Sign-in is the development one: listening on loopback only. Ctrl-C stops the portal; the cluster is left as it is,
  and workloads wait until a portal runs again. ${dim(
    `Data of this portal: ${settings.dataDir}`,
  )}
`);
}

/** Call `claimPlace` first. Returns `stop` and `print`. */
const startAgainst = ({ tools, settings, cluster, timeoutMs, ...options }) =>
  startParts({ settings, ...options }, async (supervisor, signal) => {
    const found = await step(`asking the cluster ${cluster.context}`, () =>
      inspect({ tools, settings, cluster, signal }),
    );
    const env = {
      ...portalEnv(tools.env, { settings, cluster, found }),
      ...(await startDatabase(supervisor, {
        tools,
        settings,
        timeoutMs,
        signal,
      })),
    };
    const local = inRoot('app-config.local.yaml');
    await runPortal(supervisor, {
      tools,
      settings,
      env,
      configs: [
        inRoot('app-config.yaml'),
        inRoot('app-config.cluster.yaml'),
        writeConfig(settings, found, env),
        ...(fs.existsSync(local) ? [local] : []),
      ],
      timeoutMs,
      signal,
    });
    const onlyApprovals =
      found.namespaces.length === 1 &&
      found.environment &&
      !found.environment.bucket;
    const notes = onlyApprovals ? found.notes : await notesOn(env, found.notes);
    return { print: () => printReady({ settings, cluster, found, notes }) };
  });

module.exports = {
  assertContext,
  findKubeconfig,
  labelOf,
  settingsFor,
  startAgainst,
};
