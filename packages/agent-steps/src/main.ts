import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { createLog } from './log';
import {
  bucketOptions,
  domOptions,
  type Environment,
  modelReadingOptions,
  prepareOptions,
  readOptions,
  scraperOptions,
  screenshotOptions,
  synthesisOptions,
} from './options';
import type { Log } from './ports';
import { describeError, StepError } from './StepError';
import { STOP_SIGNALS, Stopped, untilStopped } from './Stopped';
import { trustCertificates } from './trustCertificates';
import { WorkFolder } from './WorkFolder';
import { shorten } from './shorten';

type Step = (
  environment: Environment,
  folder: WorkFolder,
  log: Log,
  stop: AbortSignal,
) => Promise<void>;

/** A pod has 30 s to stop. Argo needs the rest. */
const GRACE_MS = 8_000;

/** Each step imports only its own dependencies. */
const STEPS: Record<string, Step> = {
  // Not part of a run: prepares an environment for all runs.
  prepare: async (environment, _folder, log, stop) => {
    const { prepare } = await import('./steps/prepare');
    const options = readOptions(prepareOptions, environment);
    await prepare(options, { log, stop });
  },
  // The same, for an environment without a database.
  'prepare-bucket': async (environment, _folder, log, stop) => {
    const { prepareBucket } = await import('./steps/prepare');
    await prepareBucket(readOptions(bucketOptions, environment), { log, stop });
  },
  // Not part of a run either: tests an environment.
  trial: async (environment, _folder, log, stop) => {
    const { runTrial } = await import('./steps/trial');
    await untilStopped(stop, runTrial(environment, log));
  },
  // Handles the stop signal itself, because it must release the lease on its crawl.
  scraper: async (environment, folder, log, stop) => {
    const { scrape } = await import('./steps/scraper');
    const options = readOptions(scraperOptions, environment);
    await scrape(options, { folder, log, stop });
  },
  screenshot: async (environment, folder, log, stop) => {
    const { screenshot } = await import('./steps/screenshot');
    const options = readOptions(screenshotOptions, environment);
    await untilStopped(stop, screenshot(options, folder, log));
  },
  dom: async (environment, folder, log, stop) => {
    const { extractFacts } = await import('./steps/dom');
    const options = readOptions(domOptions, environment);
    await untilStopped(stop, extractFacts(options, folder, log));
  },
  'model-reading': async (environment, folder, log, stop) => {
    const { readWithModel } = await import('./steps/modelReading');
    const options = readOptions(modelReadingOptions, environment);
    const { withMeter } = await import('./adapters/withMeter');
    await untilStopped(stop, withMeter(readWithModel, options, folder, log));
  },
  synthesis: async (environment, folder, log, stop) => {
    const { synthesise } = await import('./steps/synthesis');
    const options = readOptions(synthesisOptions, environment);
    const { withMeter } = await import('./adapters/withMeter');
    await untilStopped(stop, withMeter(synthesise, options, folder, log));
  },
};

async function main(): Promise<void> {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: { work: { type: 'string', default: '/work' } },
  });
  const name = positionals[0] ?? '';
  const step = Object.hasOwn(STEPS, name) ? STEPS[name] : undefined;
  if (!step) {
    throw new StepError(
      `Usage: main.js <${Object.keys(STEPS).join(
        '|',
      )}> --work <folder>; got ${JSON.stringify(name)}`,
    );
  }
  const { CA_FILE = '' } = process.env;
  trustCertificates(
    existsSync(CA_FILE) ? readFileSync(CA_FILE, 'utf8') : undefined,
    'ca.crt of the ConfigMap agent-workloads-ca',
  );
  trustCertificates(
    process.env.S3_CA_CERTIFICATES,
    'cacert of the Secret agent-workloads-s3',
  );
  const log = createLog(name);
  try {
    await step(
      process.env,
      new WorkFolder(name, values.work),
      log,
      watchSignals(),
    );
  } finally {
    // Compare this with the memory limit of the pod.
    const peakMemoryMb = Math.round(process.resourceUsage().maxRSS / 1024);
    log.info('step ended', { peakMemoryMb });
  }
}

/** Node is process 1 of the container. Without a handler it would ignore SIGTERM. */
function watchSignals(): AbortSignal {
  const stop = new AbortController();
  for (const name of STOP_SIGNALS) {
    process.once(name, () => {
      const reason = new Stopped(name);
      stop.abort(reason);
      setTimeout(() => endWith(reason), GRACE_MS).unref();
    });
  }
  return stop.signal;
}

/** The kubelet copies this file to the pod's status. Argo copies it to the node's message, where people look first. */
function leaveLastWords(message: string): void {
  const file = process.env.TERMINATION_LOG;
  if (!file) return;
  try {
    writeFileSync(file, shorten(message, 1000));
  } catch {
    // The log also has the message.
  }
}

function endWith(error: unknown): never {
  // The message is the last line of the log, so that people find it. Only unexpected errors have a stack.
  if (!(error instanceof StepError) && error instanceof Error) {
    process.stderr.write(`${error.stack}\n`);
  }
  process.stderr.write(`${describeError(error)}\n`);
  leaveLastWords(describeError(error));
  process.exit(error instanceof Stopped ? error.exitCode : 1);
}

main().then(() => process.exit(0), endWith);
