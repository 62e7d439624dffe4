'use strict';
/** Starts the whole product: embedded cluster, portal and example workload. `npm start` and the journeys use it. */
const { spawnSync } = require('node:child_process');
const { once } = require('node:events');
const fs = require('node:fs');
const { join } = require('node:path');
const { setTimeout: sleep } = require('node:timers/promises');
const { createFailedJob } = require('./createFailedJob');
const { claimFolder } = require('./dataFolder');
const { installPaymentPolicy } = require('./installPaymentPolicy');
const { launchSample } = require('./launchSample');
const { localEnv } = require('./localEnv');
const { describeModel } = require('./ownModel');
const { assertPortsFree } = require('./ports');
const {
  assertNoOtherStarter,
  endLeftovers,
  killRecorded,
  recordStarter,
  removeStarter,
} = require('./processes');
const { note, step } = require('./progress');
const { WITH_TYPESCRIPT, inRoot } = require('./settings');
const { Supervisor } = require('./Supervisor');

/** For tests, which nobody watches. `npm start` waits until the user stops it. */
const START_TIMEOUT_MS = 600_000;
const SLOW_START_MS = 120_000;
/** In the order of their creation. */
const EXAMPLES = [
  'examples/approvals/pipeline.yaml',
  'examples/approvals/payments.yaml',
  'examples/refund-agent/pipeline.yaml',
  'examples/refund-agent/workload.yaml',
];
/** It needs a browser. */
const WEB_EXAMPLE = 'examples/workloads/competitor-analysis.yaml';
const NO_BROWSER =
  'The web analysis is off, because this machine has no Chrome or Chromium. Install one, or set CHROME_PATH, and start again.';
const NO_GIT =
  'The sample components and the pipeline "Change a component" need Git, which this machine does not have. Install it, and start again.';
const hasGit = () => spawnSync('git', ['--version']).status === 0;
const PLURALS = {
  AgentWorkload: 'agentworkloads',
  WorkflowTemplate: 'workflowtemplates',
};

/** Repeats `ask` until it succeeds. Throws if a child ends or the time is over. */
async function until(what, ask, { timeoutMs, signal }) {
  const deadline = Date.now() + timeoutMs;
  for (;;) {
    signal.throwIfAborted();
    const answer = await ask().catch(() => undefined);
    if (answer) return answer;
    if (Date.now() > deadline) {
      throw new Error(`${what} was not ready within ${timeoutMs / 1000} s.`);
    }
    await sleep(150, undefined, { signal });
  }
}

/** Waits for a part to start. If that takes long, it says where to look. */
async function untilStarted(what, ask, { logFile, timeoutMs, signal }) {
  const timer = setTimeout(
    () =>
      note(
        `${what} is still starting, which can take several minutes on a busy machine. Ctrl-C stops it. Its log: ${logFile}`,
      ),
    SLOW_START_MS,
  );
  try {
    return await until(what, ask, { timeoutMs, signal });
  } finally {
    clearTimeout(timer);
  }
}

async function answers(url) {
  const response = await fetch(url, { signal: AbortSignal.timeout(5000) });
  await response.arrayBuffer();
  return response.ok;
}

const clusterEnv = (env, { base, dataDir }) => ({
  ...localEnv(env),
  AGENT_WORKLOADS_PORT_BASE: String(base),
  AGENT_WORKLOADS_DATA_DIR: dataDir,
});

/** The variables for app-config.yaml. */
function embeddedEnv(settings, cluster) {
  const { base, dataDir } = settings;
  const credentials = JSON.parse(
    fs.readFileSync(join(dataDir, 'secrets/credentials.json'), 'utf8'),
  );
  return {
    AGENT_WORKLOADS_POSTGRES_PORT: String(base + 3),
    AGENT_WORKLOADS_POSTGRES_PASSWORD: credentials.postgresPassword,
    AGENT_WORKLOADS_S3_ENDPOINT: cluster.endpoints.s3,
    AGENT_WORKLOADS_S3_ACCESS_KEY: credentials.s3.accessKey,
    AGENT_WORKLOADS_S3_SECRET_KEY: credentials.s3.secretKey,
    AGENT_WORKLOADS_BROWSER_URL: cluster.endpoints.chrome,
    AGENT_WORKLOADS_MODEL_URL: cluster.endpoints.model,
    AGENT_WORKLOADS_MODEL_KEY: credentials.modelKey,
    AGENT_WORKLOADS_SHOP_HOST: new URL(cluster.endpoints.shop).host,
  };
}

/** Returns the line that the cluster prints when it is ready. */
function readyLine(logFile) {
  const line = fs
    .readFileSync(logFile, 'utf8')
    .split('\n')
    .find(text => text.startsWith('{"ready":true'));
  return line === undefined ? undefined : JSON.parse(line);
}

function startCluster(
  supervisor,
  { tools, settings, model, runsSampleCron, timeoutMs, signal },
) {
  const { node, env } = tools;
  const program = inRoot('packages/dev-cluster/src/main.ts');
  return step('starting the embedded cluster', async () => {
    const { logFile } = supervisor.start(
      'cluster',
      node,
      [
        ...WITH_TYPESCRIPT,
        program,
        ...(model ? [`--model=${model.name}`] : []),
        ...(runsSampleCron ? [] : ['--suspend-sample-cron']),
      ],
      // Without this variable, fetch ignores HTTPS_PROXY on its way to the model.
      {
        ...(model && { NODE_USE_ENV_PROXY: '1' }),
        ...clusterEnv(env, settings),
      },
    );
    return untilStarted(
      'The embedded cluster',
      async () => readyLine(logFile),
      {
        logFile,
        timeoutMs,
        signal,
      },
    );
  });
}

/**
 * Starts the portal and waits until it serves. Later config files override earlier ones. Until the pages are built and
 * the promise `laterEnv` has more variables for it, the portal only loads its code.
 */
async function runPortal(
  supervisor,
  {
    tools,
    settings,
    env,
    laterEnv = {},
    configs,
    timeoutMs = START_TIMEOUT_MS,
    signal,
  },
) {
  const { dataDir, portalPort } = settings;
  const portal = `http://127.0.0.1:${portalPort}`;
  const parts = [`${portal}/.backstage/health/v1/readiness`, `${portal}/`];
  // `backstage-cli start` keeps running after the backend has ended. Start the backend directly, so that we see its end.
  const { logFile, stdin } = supervisor.start(
    'portal',
    tools.node,
    [
      ...WITH_TYPESCRIPT,
      inRoot('scripts/lib/portalMain.js'),
      ...configs.flatMap(file => ['--config', file]),
    ],
    {
      ...env,
      NODE_ENV: 'development',
      BROWSER: 'none',
      AGENT_WORKLOADS_DATA_DIR: dataDir,
      AGENT_WORKLOADS_PORTAL_PORT: String(portalPort),
    },
    inRoot('packages/backend'),
  );
  const [variables] = await Promise.race([
    Promise.all([laterEnv, tools.pagesBuilt]),
    once(signal, 'abort').then(() => signal.throwIfAborted()),
  ]);
  // The catalog warns about a missing file, and only the embedded cluster writes this one.
  fs.mkdirSync(join(dataDir, 'repositories'), { recursive: true });
  fs.appendFileSync(join(dataDir, 'repositories/catalog-info.yaml'), '');
  await step('starting the portal', async () => {
    stdin.end(JSON.stringify(variables));
    for (const url of parts) {
      await untilStarted('The portal', () => answers(url), {
        logFile,
        timeoutMs,
        signal,
      });
    }
  });
}

const readExample = file => fs.readFileSync(inRoot(file), 'utf8');

/** A pipeline gets a sample user as its author, so that it can be changed and removed in the portal. */
function createExample(url, object) {
  const body = JSON.stringify(object);
  return object.kind === 'WorkflowTemplate'
    ? fetch(`${url}/${object.metadata.name}?fieldManager=user:default/petra`, {
        method: 'PATCH',
        headers: { 'content-type': 'application/apply-patch+yaml' },
        body,
      })
    : fetch(url, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body,
      });
}

/** Creates the examples that do not exist. */
async function launchExamples(cluster, { namespace, portalPort }, signal) {
  const { parse } = require('yaml'); // installed only after this file loads
  const shop = new URL(cluster.endpoints.shop).host;
  // The example uses the default port of the sample shop.
  const files = [
    ...EXAMPLES,
    ...(cluster.endpoints.chrome ? [WEB_EXAMPLE] : []),
  ];
  const examples = files.map(file =>
    parse(readExample(file).replaceAll('127.0.0.1:21006', shop)),
  );
  await installPaymentPolicy(cluster.endpoints.kubernetes, namespace);
  for (const object of examples) {
    object.metadata.namespace = namespace;
    const url = `${cluster.endpoints.kubernetes}/apis/${
      object.apiVersion
    }/namespaces/${namespace}/${PLURALS[object.kind]}`;
    if (await answers(`${url}/${object.metadata.name}`)) continue;
    if (object.kind === 'AgentWorkload') {
      try {
        await launchSample(`http://127.0.0.1:${portalPort}`, object, signal);
        continue;
      } catch (error) {
        signal.throwIfAborted();
        note(
          `The example ${object.metadata.name} starts without a requester. ${error.message}`,
        );
      }
    }
    const response = await createExample(url, object);
    if (!response.ok && response.status !== 409)
      throw new Error(
        `The cluster refused the example ${object.metadata.name}: ${
          response.status
        } ${await response.text()}`,
      );
  }
  const { kubernetes } = cluster.endpoints;
  if (!(await isSampleNamespaceTaken(kubernetes)))
    await createFailedJob(kubernetes);
}

/** Values that were changed with kubectl survive a restart, and then take precedence over `--model`. */
async function isModelUrlPatched({ endpoints }, { namespace }) {
  const response = await fetch(
    `${endpoints.kubernetes}/api/v1/namespaces/${namespace}/configmaps/agent-workloads-environment`,
  );
  const { data } = await response.json();
  return !data.litellm_url.startsWith(endpoints.model);
}

/**
 * Reserves the data folder and the ports before the slow parts start. Stops the processes of a killed run. Throws if
 * another program uses the ports.
 */
async function claimPlace(settings) {
  claimFolder(settings);
  assertNoOtherStarter(settings);
  recordStarter(settings);
  try {
    const ended = await endLeftovers(settings);
    if (ended.length > 0) {
      console.log(
        `✔ ended what an earlier run left behind: ${ended.join(', ')}`,
      );
    }
    await assertPortsFree(settings);
  } catch (error) {
    removeStarter(settings);
    throw error;
  }
}

/**
 * Starts parts under one supervisor. If one ends, or the start is aborted, all are stopped. Call {@link claimPlace} first.
 *
 * @param {{ settings: object, onDeath: (failure: Error) => void, signal: AbortSignal }} options
 *   `onDeath` is called when a part ends by itself; `signal` aborts the start
 */
async function startParts({ settings, onDeath, signal }, start) {
  // This process calls the parts too, which a company's proxy can't reach.
  const { NO_PROXY } = localEnv(process.env);
  Object.assign(process.env, { NO_PROXY, no_proxy: NO_PROXY });
  const failed = new AbortController();
  const supervisor = new Supervisor(settings, failure => {
    failed.abort(failure);
    onDeath(failure);
  });
  const kill = () => {
    supervisor.stopping = true;
    killRecorded(settings);
    removeStarter(settings);
  };
  const stop = async () => {
    await supervisor.stop();
    removeStarter(settings);
  };
  try {
    const either = AbortSignal.any([signal, failed.signal]);
    return { ...(await start(supervisor, either)), stop, kill };
  } catch (error) {
    await stop();
    throw failed.signal.aborted ? failed.signal.reason : error;
  }
}

/**
 * An older data folder can have an environment with the name of the sample's connected namespace. It stays an environment.
 *
 * @param {string} server the address of the embedded API server
 */
async function isSampleNamespaceTaken(server) {
  const response = await fetch(`${server}/api/v1/namespaces/team-platform`);
  if (response.status === 404) return false;
  if (!response.ok)
    throw new Error(
      `Failed to read the namespace team-platform: ${await response.text()}`,
    );
  const { metadata } = await response.json();
  return metadata.labels?.['agent-workloads.io/environment'] === 'true';
}

/**
 * Call {@link claimPlace} first.
 *
 * @param {{ tools: object, settings: object, model?: object, example?: boolean, runsSampleCron?: boolean, configs?: string[], timeoutMs?: number, onDeath: (failure: Error) => void, signal: AbortSignal }} options
 */
const startProduct = ({
  tools,
  settings,
  model,
  example = true,
  // Tests and screenshots must not depend on the time of day.
  runsSampleCron = false,
  configs = [],
  timeoutMs = START_TIMEOUT_MS,
  ...options
}) =>
  startParts({ settings, ...options }, async (supervisor, signal) => {
    const clusterStarted = startCluster(supervisor, {
      runsSampleCron,
      tools,
      settings,
      model,
      timeoutMs,
      signal,
    });
    await runPortal(supervisor, {
      tools,
      settings,
      env: localEnv(tools.env),
      laterEnv: clusterStarted.then(async cluster => ({
        ...embeddedEnv(settings, cluster),
        ...((await isSampleNamespaceTaken(cluster.endpoints.kubernetes)) && {
          APP_CONFIG_agentWorkloads_connectedNamespaces: '[]',
        }),
      })),
      configs: [
        inRoot('app-config.yaml'),
        inRoot('app-config.embedded.yaml'),
        ...configs,
      ],
      timeoutMs,
      signal,
    });
    const cluster = await clusterStarted;
    if (example) await launchExamples(cluster, settings, signal);
    const isUrlPatched = await isModelUrlPatched(cluster, settings);
    return {
      cluster,
      modelLines: describeModel(model, isUrlPatched),
    };
  });

module.exports = {
  NO_BROWSER,
  NO_GIT,
  answers,
  claimPlace,
  embeddedEnv,
  hasGit,
  isSampleNamespaceTaken,
  runPortal,
  startParts,
  startProduct,
  until,
  untilStarted,
};
