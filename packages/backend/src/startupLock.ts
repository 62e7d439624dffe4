import { setTimeout as sleep } from 'node:timers/promises';
import {
  coreServices,
  createServiceFactory,
  createServiceRef,
} from '@backstage/backend-plugin-api';
import { Client, type ClientConfig } from 'pg';

/**
 * Lets one replica start at a time, because the migrations of Backstage's plugins fail if they run twice at once. Root
 * services are ready before any plugin starts, and PostgreSQL releases the lock of a replica that crashes.
 */
export const startupLock = createServiceFactory({
  service: createServiceRef<object>({
    id: 'portal.startupLock',
    scope: 'root',
  }),
  deps: {
    config: coreServices.rootConfig,
    lifecycle: coreServices.rootLifecycle,
    logger: coreServices.rootLogger,
  },
  async factory({ config, lifecycle, logger }) {
    if (config.getOptionalString('backend.database.client') !== 'pg') return {};
    const connection = config.getOptional<ClientConfig | string>(
      'backend.database.connection',
    );
    const client = new Client(
      typeof connection === 'string'
        ? connection
        : {
            database: 'postgres',
            connectionTimeoutMillis: 30_000,
            ...connection,
          },
    );
    // Backstage knows more ways to connect, such as a cloud's own sign-in, so a failure must not stop the start.
    const warn = (error: Error) =>
      logger.warn(
        `Starting without waiting for other replicas: ${error.message}`,
      );
    client.on('error', warn);
    lifecycle.addStartupHook(() => client.end());
    await acquireLock(client).catch(warn);
    return {};
  },
});

/** It polls, because a waiting query would block the other replica's CREATE INDEX CONCURRENTLY for ever. */
async function acquireLock(client: Client): Promise<void> {
  await client.connect();
  const query =
    "select pg_try_advisory_lock(hashtext('backstage-startup')) as locked";
  while (!(await client.query(query)).rows[0].locked) await sleep(1000);
}
