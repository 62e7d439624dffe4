import {
  type TestDatabaseId,
  TestDatabases,
} from '@backstage/backend-test-utils';
import knex, { type Knex } from 'knex';
import { openTestDatabase } from '../../../testUtils/openTestDatabase';
import { migrate } from '../history/migrate';

interface Template {
  /** PostgreSQL copies only a database to which nobody is connected, so this is another one. */
  admin: Knex;
  name: string;
}

/**
 * Like `TestDatabases` for SQLite and PostgreSQL, but each database is a copy of a migrated one. Migrating takes longer
 * than most tests.
 */
export function createMigratedDatabases(): Pick<
  TestDatabases,
  'eachSupportedId' | 'init'
> {
  const opened: Knex[] = [];
  const copies: string[] = [];
  let template: Promise<Template> | undefined;
  // It must run before the hook of `TestDatabases`, which closes `admin`.
  afterAll(async () => {
    await Promise.all(opened.map(db => db.destroy()));
    const { admin } = (await template) ?? {};
    for (const name of copies)
      await admin?.raw('drop database ?? with (force)', [name]);
  });
  const databases = TestDatabases.create({ ids: ['SQLITE_3', 'POSTGRES_18'] });

  async function createTemplate(id: TestDatabaseId): Promise<Template> {
    const db = await databases.init(id);
    await migrate(db);
    await db.destroy();
    return { admin: await databases.init(id), name: db.client.database() };
  }

  async function copyTemplate(id: TestDatabaseId): Promise<Knex> {
    template ??= createTemplate(id);
    const { admin, name } = await template;
    const database = `${name}_${copies.length}`;
    copies.push(database);
    await admin.raw('create database ?? template ??', [database, name]);
    const { client, connection, pool } = admin.client.config;
    // Knex hides the password from a spread.
    const { password } = connection;
    return knex({
      client,
      pool,
      connection: { ...connection, password, database },
    });
  }

  return {
    eachSupportedId: () => databases.eachSupportedId(),
    async init(id: TestDatabaseId): Promise<Knex> {
      const db =
        id === 'SQLITE_3' ? openTestDatabase() : await copyTemplate(id);
      opened.push(db);
      return db;
    },
  };
}
