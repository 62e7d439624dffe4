'use strict';
/**
 * `npm run dev-cluster`: runs the embedded cluster alone, and writes the config with which a Backstage on this machine
 * uses it. Ctrl-C stops it.
 */
const { spawn } = require('node:child_process');
const fs = require('node:fs');
const { join } = require('node:path');
const { createInterface } = require('node:readline');
const { localEnv } = require('./lib/localEnv');
const { NO_BROWSER, embeddedEnv } = require('./lib/product');
const { WITH_TYPESCRIPT, inRoot, readSettings } = require('./lib/settings');
const { onStopSignals } = require('./lib/signals');
const { prepareCluster } = require('./lib/toolchain');

/** The section of `npm start`, with the values of this cluster. Every run waits for people. */
function portalConfig(env) {
  const text = fs.readFileSync(inRoot('app-config.yaml'), 'utf8');
  return text
    .slice(text.search(/^agentWorkloads:/m))
    .replace(
      /\$\{(\w+)(?::-([^}]*))?\}/g,
      (_, name, other) => env[name] ?? other,
    )
    .replace(
      /^( *)approvalFloor:\n/m,
      '$&$1  # Only people decide. Without this line, the policy approves good runs.\n$1  mode: Manual\n',
    );
}

async function main() {
  const settings = readSettings();
  const abort = new AbortController();
  let stopCluster = () => {};
  const stop = () => {
    abort.abort(new Error('Stopped.'));
    stopCluster();
  };
  onStopSignals(stop, stop);
  const { node, env } = await prepareCluster(settings, abort.signal);
  const { dataDir } = settings;
  const cluster = spawn(
    node,
    [...WITH_TYPESCRIPT, inRoot('packages/dev-cluster/src/main.ts')],
    {
      cwd: settings.root,
      env: { ...localEnv(env), AGENT_WORKLOADS_DATA_DIR: dataDir },
      stdio: ['ignore', 'pipe', 'inherit'],
      detached: true, // On Ctrl-C, this process sends the only signal.
    },
  );
  stopCluster = () => cluster.kill('SIGINT');
  cluster.on('exit', code => process.exit(code ?? 1));
  // The cluster prints one line, when it is ready.
  for await (const line of createInterface({ input: cluster.stdout })) {
    const file = join(dataDir, 'backstage.yaml');
    const ready = JSON.parse(line);
    const values = embeddedEnv(settings, ready);
    const config = portalConfig({
      ...values,
      AGENT_WORKLOADS_DATA_DIR: dataDir,
    });
    fs.writeFileSync(file, config, { mode: 0o600 });
    console.log(
      `\n${config}\nA Backstage on this machine uses this cluster with the config above. It is in ${file}.`,
    );
    if (!ready.endpoints.chrome) console.log(NO_BROWSER);
  }
}

main().catch(error => {
  console.error(error.message);
  process.exit(1);
});
