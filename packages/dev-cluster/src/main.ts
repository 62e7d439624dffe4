import { parseArgs } from 'node:util';
import { readOwnModel } from '../../../scripts/lib/ownModel';
import { killRecorded } from '../../../scripts/lib/processes';
import { readSettings } from '../../../scripts/lib/settings';
import { onStopSignals } from '../../../scripts/lib/signals';
import { EMBEDDED, portsFrom } from './config';
import { startDevCluster, type DevCluster } from './startDevCluster';

const BANNER = `
  Embedded development cluster of Agent Workloads
  For development and tests: it listens on loopback only and is not a security boundary.
  Steps run as processes of this user, without isolation.
`;

const say = (message: string) => process.stderr.write(`${message}\n`);

async function main() {
  say(BANNER);
  const settings = readSettings();
  const { dataDir, base } = settings;
  const { values } = parseArgs({
    options: {
      model: { type: 'string' },
      'suspend-sample-cron': { type: 'boolean' },
    },
  });
  const model = values.model
    ? readOwnModel(values.model, process.env)
    : undefined;
  // Chrome opens strangers' pages, and would inherit it.
  delete process.env.OPENAI_API_KEY;
  const parts: { starting?: Promise<DevCluster> } = {};
  let stopping = false;
  const stop = async (reason: string, code: number) => {
    if (stopping) return;
    stopping = true;
    say(
      `${reason}: stopping. Steps that run are tried again at the next start.`,
    );
    try {
      // The start must end first, so that all its parts can be stopped.
      const cluster = await parts.starting?.catch(() => undefined);
      await cluster?.stop();
    } catch (error) {
      say(`While stopping: ${error}`);
    }
    process.exit(code);
  };
  onStopSignals(
    signal => stop(signal, 0),
    () => {
      say('Stopping at once; what is stored is kept.');
      killRecorded(settings);
      process.exit(130);
    },
  );
  parts.starting = startDevCluster({
    dataDir,
    ports: portsFrom(base),
    model,
    runsSampleCron: !values['suspend-sample-cron'],
    onProgress: message => say(`  … ${message}`),
    onFatal: reason => stop(reason, 1),
  });
  const { kubeconfigPath, endpoints } = await parts.starting;
  const ready = { ready: true, kubeconfigPath, endpoints, dataDir };
  process.stdout.write(`${JSON.stringify(ready)}\n`);
  say(
    `  ready. Try: kubectl --kubeconfig ${kubeconfigPath} get aw -n ${EMBEDDED.namespace} -w`,
  );
}

main().catch((error: Error) => {
  say(`The embedded cluster did not start.\n${error.message}`);
  process.exit(1);
});
