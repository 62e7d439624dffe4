import {
  chownSync,
  mkdtempSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPostgres } from '@agent-workloads/dev-cluster/src/services/postgres/startPostgres';
import { TcpProxy } from './faults/TcpProxy';
import { freePort } from './faults/ports';

const PASSWORD = 'of the company';

/** A PostgreSQL that refuses connections without TLS, as Amazon RDS does. Pods reach it at `node`. */
export async function openCompanyDatabase(
  node: string,
  tls: { cert: string; key: string },
) {
  const folder = mkdtempSync(join(tmpdir(), 'company-database-'));
  const dataDir = join(folder, 'data');
  const port = await freePort('127.0.0.1');
  const options = { dataDir, port, password: PASSWORD, databases: ['portal'] };
  await (await startPostgres(options)).stop();
  const { uid, gid } = statSync(dataDir);
  const files = {
    'server.crt': tls.cert,
    'server.key': tls.key,
    'postgresql.auto.conf': 'ssl = on\n',
    // The start asks the database postgres if the server is ready.
    'pg_hba.conf':
      'host postgres all all scram-sha-256\nhostssl portal all all scram-sha-256\n',
  };
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(dataDir, name), text, { mode: 0o600 });
    chownSync(join(dataDir, name), uid, gid);
  }
  const server = await startPostgres(options);
  const proxy = await TcpProxy.open(node, { host: '127.0.0.1', port });
  return {
    port: Number(proxy.host.split(':')[1]),
    user: 'postgres',
    password: PASSWORD,
    name: 'portal',
    async close() {
      await proxy.close();
      await server.stop();
      rmSync(folder, { recursive: true });
    },
  };
}
