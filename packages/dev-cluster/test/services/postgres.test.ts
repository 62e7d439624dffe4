import { spawnSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from 'pg';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startPostgres } from '../../src/services/postgres/startPostgres';
import type { Service } from '../../src/services/Service';
import { freePort } from '../ports';

let root: string;
const running: Service[] = [];

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'aw-postgres-'));
});

afterEach(async () => {
  for (const service of running.splice(0)) await service.stop();
  rmSync(root, { recursive: true, force: true });
});

const password = 'correct horse';
const optionsOn = (port: number) => ({
  dataDir: join(root, 'postgres'),
  port,
  password,
  databases: ['agent_checkpoints'],
});

async function start(port: number) {
  const service = await startPostgres(optionsOn(port));
  running.push(service);
  return service;
}

async function query(
  port: number,
  sql: string,
  secret = password,
  database = 'agent_checkpoints',
) {
  const client = new Client({
    host: '127.0.0.1',
    port,
    user: 'postgres',
    password: secret,
    database,
  });
  await client.connect();
  try {
    return (await client.query(sql)).rows;
  } finally {
    await client.end();
  }
}

describe('startPostgres', () => {
  it('recovers from interrupted migrations, and empties only a catalog without registered locations', async () => {
    const port = await freePort();
    const inPlugin = (id: string, sql: string) =>
      query(port, sql, password, `backstage_plugin_${id}`);
    const first = await start(port);
    for (const id of ['catalog', 'scaffolder']) {
      await query(port, `CREATE DATABASE backstage_plugin_${id}`);
      await inPlugin(
        id,
        'CREATE TABLE knex_migrations_lock AS SELECT 1 AS is_locked',
      );
    }
    await inPlugin('catalog', "CREATE TABLE locations AS SELECT 'url' AS type");
    await first.stop();

    const second = await start(port);
    for (const id of ['catalog', 'scaffolder'])
      expect(await inPlugin(id, 'TABLE knex_migrations_lock')).toEqual([
        { is_locked: 0 },
      ]);
    await inPlugin(
      'catalog',
      "UPDATE locations SET type = 'bootstrap'; UPDATE knex_migrations_lock SET is_locked = 1",
    );
    await second.stop();

    await start(port);
    expect(await inPlugin('catalog', 'TABLE pg_stat_user_tables')).toEqual([]);
  });

  it('does not keep trying a wrong password', async () => {
    const port = await freePort();
    await (await start(port)).stop();
    await expect(
      startPostgres({ ...optionsOn(port), password: 'another' }),
    ).rejects.toThrow(/refused the connection.*npm run reset/);
  });

  it('keeps data over a stop and a start, below a private folder too', async () => {
    // mkdtemp makes a folder that nobody else may enter, like a clone in /root
    const port = await freePort();
    const first = await start(port);
    await query(port, 'CREATE TABLE kept AS SELECT 42 AS n');
    await first.stop();
    running.length = 0;
    await start(port);
    expect(await query(port, 'SELECT n FROM kept')).toEqual([{ n: 42 }]);
  });

  it('refuses a wrong password', async () => {
    const port = await freePort();
    await start(port);
    await expect(query(port, 'SELECT 1', 'wrong')).rejects.toThrow(
      /password authentication failed/,
    );
  });

  it('names a busy port and the way to move', async () => {
    const port = await freePort();
    const holder = createServer().listen(port, '127.0.0.1');
    await expect(startPostgres(optionsOn(port))).rejects.toThrow(
      new RegExp(`Port ${port} .*AGENT_WORKLOADS_PORT_BASE`),
    );
    holder.close();
  });

  it('never opens the data twice, also without a record of the first server', async () => {
    const [first, second] = [await freePort(), await freePort()];
    const { exited } = await startPostgres(optionsOn(first));
    await query(first, 'CREATE TABLE kept AS SELECT 42 AS n');
    rmSync(join(root, 'postgres.json'));
    await start(second);
    expect(await exited).toBe(0);
    expect(await query(second, 'SELECT n FROM kept')).toEqual([{ n: 42 }]);
  });

  it('starts although another program has the pid in its lock', async () => {
    const port = await freePort();
    await (await startPostgres(optionsOn(port))).stop();
    writeFileSync(join(root, 'postgres/postmaster.pid'), `${process.pid}\n`);
    await start(port);
    expect(await query(port, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
  });

  it('takes over from a server whose parent was killed with -9', async () => {
    const port = await freePort();
    const script = `
      const { startPostgres } = require(${JSON.stringify(
        join(__dirname, '../../src/services/postgres/startPostgres'),
      )});
      startPostgres(${JSON.stringify(
        optionsOn(port),
      )}).then(() => console.log('up'));
    `;
    const parent = spawn('tsx', ['-e', script], {
      detached: true,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await new Promise<void>(resolve =>
      parent.stdout.once('data', () => resolve()),
    );
    if (parent.pid === undefined) throw new Error('tsx did not start');
    process.kill(-parent.pid, 'SIGKILL');
    await new Promise(resolve => parent.once('exit', resolve));
    expect(await query(port, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);

    await start(port);
    expect(await query(port, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    const listing = spawnSync('pgrep', [
      '-f',
      '--',
      `-D ${join(root, 'postgres')} `,
    ]);
    expect(listing.stdout.toString()).toMatch(/^\d+\n$/);
  });
});
