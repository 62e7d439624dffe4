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
  CONFIG_FROM_0_5,
  CONFIG_FROM_0_6,
  CONFIG_FROM_0_7,
  CONFIG_FROM_0_8,
  prepare,
  settingsFor,
  startProduct,
} from './product';
import { pack } from './recording';
import { tellFirstStories, tellStories } from './stories';
import { NEUTRAL_DATA_DIR, tidyCluster } from './tidyCluster';
import { tidyDatabase } from './tidyDatabase';

const PORT_BASE = 25_200;
const FIRST_START_CONFIG = join(__dirname, 'app-config.first-start.yaml');

/** Reads until nothing changes any more. */
async function settledAnswers(people: People): Promise<Answers> {
  for (let before = await readAnswers(people); ;) {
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
  const server = new ExternalServer();
  await server.start();

  async function withProduct(
    configs: string[],
    use: (people: People, cluster: EmbeddedApi, shop: string) => Promise<void>,
  ): Promise<void> {
    await claimPlace(settings);
    const product = await startProduct({
      tools,
      settings,
      signal,
      example: false,
      configs: [
        CONFIG_FILE,
        CONFIG_FROM_0_5,
        CONFIG_FROM_0_6,
        CONFIG_FROM_0_7,
        CONFIG_FROM_0_8,
        ...configs,
      ],
      onDeath: (failure: Error) => console.error(failure.message),
    });
    try {
      await use(
        await signInAll(`http://127.0.0.1:${portalPort}`),
        new EmbeddedApi(settings.kubeconfig),
        product.cluster.endpoints.shop,
      );
    } finally {
      await product.stop();
    }
  }

  await withProduct([FIRST_START_CONFIG], tellFirstStories);
  await withProduct([], async (people, cluster, shop) => {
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
  });
  await server.stop();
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
