import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { EmbeddedApi } from '../browser/EmbeddedApi';
import { signInAll } from '../Person';
import type { Answers } from './answers';
import { ExternalServer } from './ExternalServer';
import type { SentSchedule } from './formSchedule/story';
import { unpackReleasedTemplate } from './generatedPipeline/releasedTemplate';
import {
  claimPlace,
  CONFIG_FILE,
  CONFIG_FROM_0_5,
  CONFIG_FROM_0_6,
  CONFIG_FROM_0_7,
  CONFIG_FROM_0_8,
  CONFIG_OF_UPGRADE_STEPS,
  settingsFor,
  startProduct,
  whyMissing,
} from './product';
import { unpack } from './recording';
import {
  toRelease,
  UP_TO_0_4,
  UP_TO_0_5,
  UP_TO_0_6,
  UP_TO_0_7,
} from './releases';

const RECORDINGS = join(__dirname, 'recordings');
/** Of the recordings that don't name theirs. */
const DEFAULT_PORT_BASE = 24_200;

interface Recorded {
  at: string;
  portBase?: number;
  answers: Answers;
  /** From 0.4.0 on. */
  sentSchedule?: SentSchedule;
}

/** Starts this version of the product on the data of another one, at the time when that one was stopped. */
export async function startOnRecording(
  file: string,
  { takesUpgradeSteps = true } = {},
) {
  const dataDir = mkdtempSync(
    join(__dirname, '../../.agent-workloads-upgrade-'),
  );
  unpack(join(RECORDINGS, file), dataDir);
  const recorded: Recorded = JSON.parse(
    readFileSync(join(dataDir, 'answers.json'), 'utf8'),
  );
  // Runs keep the address of their object store, so the ports must be those of the recording.
  const settings = settingsFor(dataDir, recorded.portBase ?? DEFAULT_PORT_BASE);
  const env = {
    ...process.env,
    CLOCK_IS_LATE_MS: String(Date.now() - Date.parse(recorded.at)),
    NODE_OPTIONS: `--require ${JSON.stringify(join(__dirname, 'clock.cjs'))}`,
  };
  const release = toRelease(file);
  const configs = [
    CONFIG_FILE,
    ...(UP_TO_0_4.includes(file) ? [] : [CONFIG_FROM_0_5]),
    ...(UP_TO_0_5.includes(file) ? [] : [CONFIG_FROM_0_6]),
    ...(UP_TO_0_6.includes(file) ? [] : [CONFIG_FROM_0_7]),
    ...(UP_TO_0_7.includes(file) ? [] : [CONFIG_FROM_0_8]),
    ...(takesUpgradeSteps ? [CONFIG_OF_UPGRADE_STEPS] : []),
    ...(whyMissing(release) ? [] : [unpackReleasedTemplate(release, dataDir)]),
  ];
  await claimPlace(settings);
  const server = new ExternalServer();
  server.acceptsWebhooks = true;
  server.isRegistryUp = true;
  await server.start();
  const product = await startProduct({
    tools: { node: process.execPath, env },
    settings,
    example: false,
    configs,
    signal: new AbortController().signal,
    onDeath: (failure: Error) => console.error(failure.message),
  }).catch(async (error: unknown) => {
    // The next recording needs its port.
    await server.stop();
    throw error;
  });
  const portal = `http://127.0.0.1:${settings.portalPort}`;
  const stop = async () => {
    await product.stop();
    await server.stop();
    rmSync(dataDir, { recursive: true });
  };
  const people = await signInAll(portal).catch(async (error: unknown) => {
    await stop();
    throw error;
  });
  const cluster = new EmbeddedApi(settings.kubeconfig);
  return { people, cluster, recorded, server, stop };
}

export type Product = Awaited<ReturnType<typeof startOnRecording>>;
