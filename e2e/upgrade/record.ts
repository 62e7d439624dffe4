/**
 * Stores data with this version of the product, as people do, and records it for the upgrade tests of later versions.
 *   npx tsx e2e/upgrade/record.ts VERSION
 */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { EmbeddedApi } from '../browser/EmbeddedApi';
import { readAnswers, type Answers } from './answers';
import { signInAll, type People } from '../Person';
import { ExternalServer } from './ExternalServer';
import {
  claimPlace,
  CONFIG_FILE,
  prepare,
  settingsFor,
  startProduct,
} from './product';
import { pack } from './recording';
import { tellStories } from './stories';
import { NEUTRAL_DATA_DIR, tidyCluster } from './tidyCluster';
import { tidyDatabase } from './tidyDatabase';

const PORT_BASE = 25_200;

/** Reads until nothing changes any more. */
async function settledAnswers(people: People): Promise<Answers> {
  for (let before = await readAnswers(people); ; ) {
    await sleep(3_000);
    const now = await readAnswers(people);
    if (isDeepStrictEqual(before, now)) return now;
    before = now;
  }
}

async function main(version: string | undefined): Promise<void> {
  if (!version) throw new Error('Usage: record.ts VERSION');
  const settings = settingsFor('.agent-workloads-recording', PORT_BASE);
  const { dataDir, base, portalPort } = settings;
  rmSync(dataDir, { recursive: true, force: true });
  const { signal } = new AbortController();
  const tools = await prepare(settings, signal);
  await claimPlace(settings);
  const server = new ExternalServer();
  await server.start();
  const product = await startProduct({
    tools,
    settings,
    signal,
    example: false,
    configs: [CONFIG_FILE],
    onDeath: (failure: Error) => console.error(failure.message),
  });
  try {
    const portal = `http://127.0.0.1:${portalPort}`;
    const people = await signInAll(portal);
    const cluster = new EmbeddedApi(settings.kubeconfig);
    const { shop } = product.cluster.endpoints;
    const appUrl = `http://localhost:${portalPort}`;
    const sent = await tellStories(people, cluster, { appUrl, shop, version });
    const answers = await settledAnswers(people);
    const recorded = {
      at: new Date().toISOString(),
      portBase: base,
      answers,
      ...sent,
    };
    writeFileSync(
      join(dataDir, 'answers.json'),
      JSON.stringify(recorded).replaceAll(dataDir, NEUTRAL_DATA_DIR),
    );
  } finally {
    await product.stop();
    await server.stop();
  }
  tidyCluster(dataDir);
  await tidyDatabase(dataDir, base + 3);
  pack(dataDir, join(__dirname, 'recordings', `${version}.tar.br`));
  rmSync(dataDir, { recursive: true });
}

main(process.argv[2]).then(
  () => process.exit(0),
  error => {
    console.error(error);
    process.exit(1);
  },
);
