import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { requireChrome } from '@agent-workloads/dev-cluster/src/services/chrome/findChrome';
import { startChrome } from '@agent-workloads/dev-cluster/src/services/chrome/startChrome';
import { startModel } from '@agent-workloads/dev-cluster/src/services/model/startModel';
import { startPostgres } from '@agent-workloads/dev-cluster/src/services/postgres/startPostgres';
import { startS3 } from '@agent-workloads/dev-cluster/src/services/s3/startS3';
import { startShop } from '@agent-workloads/dev-cluster/src/services/startShop';
import { freePort } from '@agent-workloads/dev-cluster/test/ports';

export const BUCKET = 'agent-artifacts';
export const S3_CREDENTIALS = { accessKey: 'test', secretKey: 'testsecret' };
export const POSTGRES_PASSWORD = 'testpassword';

/** A folder that is gone after the test. */
export async function tempFolder(name: string) {
  const path = await mkdtemp(join(tmpdir(), `agent-steps-${name}-`));
  return { path, remove: () => rm(path, { recursive: true, force: true }) };
}

export async function openPostgres(folder: string) {
  const port = await freePort();
  const service = await startPostgres({
    dataDir: join(folder, 'postgres'),
    port,
    password: POSTGRES_PASSWORD,
    databases: ['agent_checkpoints'],
  });
  return { ...service, dsn: `${service.endpoint}/agent_checkpoints` };
}

export async function openS3(folder: string) {
  return startS3({
    dir: join(folder, 's3'),
    port: await freePort(),
    credentials: S3_CREDENTIALS,
    buckets: [BUCKET],
  });
}

export async function openChrome(folder: string) {
  return startChrome({
    port: await freePort(),
    profileDir: join(folder, 'chrome-profile'),
    program: await requireChrome(),
    recordFile: join(folder, 'chrome.json'),
  });
}

export async function openShop() {
  return startShop({
    port: await freePort(),
    program: join(__dirname, '../../../../examples/shop/server.js'),
  });
}

export async function openModel() {
  return startModel({ port: await freePort() });
}
