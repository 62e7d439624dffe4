import {
  chmodSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { Client, DatabaseError } from 'pg';
import { assertPortFree } from '../listen';
import { Program, type ProgramOptions } from '../Program';
import { LOOPBACK, type Log, type Service } from '../Service';
import { giveTo, postgresAccount, type Account } from './account';
import { postgresBinaries } from './binaries';
import { freeDataDir } from './freeDataDir';
import { recoverMigrations } from './recoverMigrations';

export interface PostgresOptions {
  dataDir: string;
  port: number;
  password: string;
  /** Missing ones are created. */
  databases: string[];
  /** Records the process, so that it can be ended if this program crashes. The default is beside the data. */
  recordFile?: string;
  log?: Log;
}

const STOP_MS = 10_000;
const INVALID_PASSWORD = '28P01';
const MAJOR = '18';
// The server uses little memory, because everything runs on one machine.
const SETTINGS = {
  listen_addresses: LOOPBACK,
  unix_socket_directories: '',
  max_connections: '200',
  shared_buffers: '64MB',
  synchronous_commit: 'off', // a crash of the machine may lose the last commits
};

const run = (
  { prefix, run: ids }: Account,
  command: string[],
  options: Pick<ProgramOptions, 'log' | 'recordFile'>,
) =>
  new Program({
    name: 'PostgreSQL',
    command: [...prefix, ...command],
    ...ids,
    cwd: '/',
    env: { PATH: '/usr/bin:/bin', LC_ALL: 'C', TZ: 'UTC' },
    stopSignal: 'SIGINT', // the "fast" shutdown does not wait for clients
    ...options,
  });

/** Creates the data in a temporary folder and moves it, so that the folder is complete or missing. */
async function initialise(
  { dataDir, password, log }: PostgresOptions,
  account: Account,
  initdb: string,
) {
  const draft = `${dataDir}.new`;
  const passwordFile = `${dataDir}.password`;
  rmSync(draft, { recursive: true, force: true });
  mkdirSync(draft, { recursive: true, mode: 0o700 });
  giveTo(account, draft);
  writeFileSync(passwordFile, `${password}\n`, { mode: 0o600 });
  giveTo(account, passwordFile);
  try {
    const command = [
      initdb,
      `--pgdata=${draft}`,
      '--username=postgres',
      '--auth=scram-sha-256',
      `--pwfile=${passwordFile}`,
      '--encoding=UTF8',
      '--locale=C',
      '--no-sync',
    ];
    const program = run(account, command, { log });
    if ((await program.exited) !== 0) throw program.failure;
    renameSync(draft, dataDir);
  } finally {
    rmSync(passwordFile, { force: true });
    rmSync(draft, { recursive: true, force: true });
  }
}

function assertVersion(dataDir: string) {
  const version = readFileSync(join(dataDir, 'PG_VERSION'), 'utf8').trim();
  if (version === MAJOR) return;
  throw new Error(
    `${dataDir} was made by PostgreSQL ${version}; this is ${MAJOR}. Run \`npm run reset\` to start with empty data.`,
  );
}

async function connect(
  { port, password }: PostgresOptions,
  database = 'postgres',
): Promise<Client> {
  const client = new Client({
    host: LOOPBACK,
    port,
    user: 'postgres',
    password,
    database,
  });
  client.on('error', () => {}); // a shutdown cuts connections
  await client.connect();
  return client;
}

async function createDatabases(client: Client, names: string[]) {
  const { rows } = await client.query('SELECT datname FROM pg_database');
  const present = new Set(rows.map(row => String(row.datname)));
  for (const name of names.filter(n => !present.has(n))) {
    await client.query(`CREATE DATABASE ${client.escapeIdentifier(name)}`);
  }
}

/**
 * Starts PostgreSQL, as root or as an ordinary user. If a server of an earlier run still uses the data, it is stopped
 * first.
 */
export async function startPostgres(
  options: PostgresOptions,
): Promise<Service & { exited: Promise<number | null> }> {
  const { dataDir, port, log } = options;
  const { recordFile = `${dataDir}.json` } = options;
  const { initdb, postgres } = postgresBinaries();
  for (const program of [initdb, postgres]) chmodSync(program, 0o755);
  mkdirSync(dirname(dataDir), { recursive: true });
  await freeDataDir(dataDir, recordFile);
  await assertPortFree(port, 'PostgreSQL');
  const account = postgresAccount([dataDir, postgres]);
  if (!existsSync(dataDir)) await initialise(options, account, initdb);
  assertVersion(dataDir);

  const settings = Object.entries(SETTINGS).flatMap(([k, v]) => [
    '-c',
    `${k}=${v}`,
  ]);
  const command = [postgres, '-D', dataDir, '-p', String(port), ...settings];
  const program = run(account, command, { log, recordFile });
  try {
    const client = await program.ready(
      () => connect(options),
      error =>
        error instanceof DatabaseError && error.code === INVALID_PASSWORD,
    );
    await createDatabases(client, options.databases);
    await recoverMigrations(client, name => connect(options, name), log);
    await client.end();
  } catch (error) {
    await program.stop(STOP_MS);
    throw error;
  }
  return {
    endpoint: `postgresql://${LOOPBACK}:${port}`,
    exited: program.exited,
    stop: () => program.stop(STOP_MS),
  };
}
