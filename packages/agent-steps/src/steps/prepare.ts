import { CrawlLedger } from '../adapters/CrawlLedger';
import { openCheckpoints, openPool } from '../adapters/PostgresCheckpoints';
import { S3ObjectStore } from '../adapters/S3ObjectStore';
import {
  type BucketOptions,
  type PrepareOptions,
  storeAccess,
} from '../options';
import type { Log } from '../ports';
import { untilStopped } from '../Stopped';
import { checkDns, toAddress } from '../trial/connections';

interface Context {
  log: Log;
  stop: AbortSignal;
}

/**
 * Prepares an environment: the bucket for artifacts and the tables for checkpoints. Keeps what exists, so it can run
 * again at any time, also during runs.
 */
export async function prepare(
  options: PrepareOptions,
  { log, stop }: Context,
): Promise<void> {
  // In parallel, because new services start at the same time. The first failure stops the other task and is reported.
  const failed = new AbortController();
  const context = { log, stop: AbortSignal.any([stop, failed.signal]) };
  const both = [
    prepareBucket(options, context),
    prepareTables(options, context),
  ];
  try {
    await Promise.all(both);
  } catch (error) {
    failed.abort(error);
    await Promise.allSettled(both);
    throw error;
  }
}

export async function prepareBucket(
  options: BucketOptions,
  { log, stop }: Context,
): Promise<void> {
  // This Job runs before the trial, and would otherwise wait for minutes and then blame S3.
  await untilStopped(stop, checkDns(toAddress(options.S3_ENDPOINT).host));
  const outcome = await new S3ObjectStore({
    ...storeAccess(options),
    log,
    signal: stop,
  }).makeBucket();
  log.info(outcome === 'made' ? 'bucket made' : 'bucket is there', {
    bucket: options.BUCKET,
    endpoint: options.S3_ENDPOINT,
  });
}

async function prepareTables(
  options: PrepareOptions,
  { log, stop }: Context,
): Promise<void> {
  const pool = openPool(options, 'prepare', log);
  try {
    const patience = options.POSTGRES_PATIENCE_SECONDS;
    const ledger = new CrawlLedger(pool, 'prepare', 1);
    await untilStopped(stop, ledger.setup(patience));
    stop.throwIfAborted();
    await untilStopped(
      stop,
      openCheckpoints(pool, patience).then(() => {}),
    );
    log.info('tables for checkpoints are there', { dsn: options.POSTGRES_DSN });
  } finally {
    await pool.end().catch(() => {});
  }
}
