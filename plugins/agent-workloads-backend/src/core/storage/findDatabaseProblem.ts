import { PLUGIN_ID } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Knex } from 'knex';

const SUPPORTED_DIALECTS = ['postgresql', 'sqlite3'];

/** Backstage also runs on MySQL, where the migrations would fail halfway with an error about a collation. */
export function findDatabaseProblem({ client }: Knex): string | undefined {
  if (SUPPORTED_DIALECTS.includes(client.dialect)) return undefined;
  const name = client.dialect === 'mysql' ? 'MySQL' : client.dialect;
  return `${name} is not supported. Use PostgreSQL, or SQLite for development. To change only this plugin's database, set client and connection under backend.database.plugin.${PLUGIN_ID}`;
}
