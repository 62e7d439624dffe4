import knex, { type Knex } from 'knex';
import { copyDatabase, openTestDatabase } from './backend';
import type { Host, Network } from './Network';

/** What this file needs of the SQLite driver. */
interface Sqlite {
  prepare(sql: string): object;
  exec(sql: string): void;
  serialize(): Buffer;
  close(): void;
}

/** One query or transaction of a replica. */
interface Session {
  host: Host;
  isBroken?: boolean;
}

const Client: new (config: Knex.Config) => Knex.Client & {
  _query(connection: unknown, query: { sql: string }): Promise<unknown>;
} = require('knex/lib/dialects/better-sqlite3');

const EMPTY = openTestDatabase();
const Driver: new (content: Buffer) => Sqlite = EMPTY.client.driver;

let empty: Promise<Buffer> | undefined;

/** The content of a migrated database. */
export const readEmptyDatabase = () => (empty ??= copyDatabase(EMPTY));

/** A database server that several replicas share. It runs one transaction at a time. */
export class Database {
  readonly #network: Network;
  readonly #statements = new Map<string, object>();
  #sqlite: Sqlite;
  #transaction: Session | undefined;

  constructor(network: Network, content: Buffer) {
    this.#network = network;
    this.#sqlite = new Driver(content);
  }

  /** Each statement is a call, including BEGIN and COMMIT. */
  connect(host: Host): Knex {
    const query = this.#query.bind(this);
    const connection = { prepare: (sql: string) => this.#prepare(sql) };
    class RemoteClient extends Client {
      override acquireConnection = async (): Promise<Session> => ({ host });
      override releaseConnection = async () => {};
      override _query(session: Session, statement: { sql: string }) {
        return query(session, statement.sql, () =>
          super._query(connection, statement),
        );
      }
    }
    const log = { warn() {} };
    const client = RemoteClient as unknown as typeof Knex.Client;
    return knex({ client, useNullAsDefault: true, log });
  }

  /** Rolls back the open transaction, if it is this replica's. */
  disconnect(host: Host | undefined): void {
    if (!host || this.#transaction?.host !== host) return;
    this.#sqlite.exec('ROLLBACK');
    this.#transaction.isBroken = true;
    this.#transaction = undefined;
  }

  backUp(): Buffer {
    return this.#sqlite.serialize();
  }

  restore(backup: Buffer): void {
    this.disconnect(this.#transaction?.host);
    this.close();
    this.#sqlite = new Driver(backup);
  }

  close(): void {
    this.#statements.clear();
    this.#sqlite.close();
  }

  #query(session: Session, sql: string, run: () => Promise<unknown>) {
    const isRead = /^(select|BEGIN)/.test(sql);
    const isStaged = this.#transaction === session && sql !== 'COMMIT;';
    const kind = isRead ? 'read' : 'write';
    return this.#network.call(
      session.host,
      {
        label: `database ${sql.replaceAll('`', '')}`,
        kind: isStaged ? 'staged' : kind,
      },
      () => {
        if (session.isBroken) throw new Error('Connection terminated');
        if (sql === 'BEGIN;') this.#transaction = session;
        if (sql === 'COMMIT;' || sql === 'ROLLBACK')
          this.#transaction = undefined;
        return run();
      },
      () => (this.#transaction ?? session) === session,
    );
  }

  #prepare(sql: string): object {
    const statement = this.#statements.get(sql) ?? this.#sqlite.prepare(sql);
    this.#statements.set(sql, statement);
    return statement;
  }
}
