import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EMBEDDED, portsFrom } from '@agent-workloads/dev-cluster/src/config';
import {
  startDevCluster,
  type DevCluster,
} from '@agent-workloads/dev-cluster/src/startDevCluster';
import { freeBase } from '@agent-workloads/dev-cluster/test/ports';
import { afterAll } from 'vitest';
import { connectAdmin, connectAs, uidOf } from './connect';
import { describeLife, type LifeCluster } from './describeLife';
import { describeUpdates } from './describeUpdates';

const dataDir = mkdtempSync(join(tmpdir(), 'contract-life-'));
let cluster: DevCluster | undefined;
afterAll(async () => {
  await cluster?.stop();
  rmSync(dataDir, { recursive: true });
});

async function open(): Promise<LifeCluster> {
  cluster ??= await startDevCluster({
    dataDir,
    ports: portsFrom(await freeBase()),
    services: ['postgres', 's3'],
    environment: false,
  });
  const { endpoints, kubeconfigPath: path, secrets } = cluster;
  const admin = connectAdmin(path);
  return {
    admin,
    kubeconfig: path,
    objects: connectAs(path, { kind: 'kubeconfig', path }, await uidOf(admin)),
    shared: {
      values: {
        agentImage: EMBEDDED.image,
        s3Endpoint: endpoints.s3,
        postgresDsn: `${endpoints.postgres}/${EMBEDDED.checkpointDatabase}`,
        browserlessUrl: 'http://127.0.0.1:1',
        litellmUrl: 'http://127.0.0.1:1',
        secrets: {
          s3: 'config:s3',
          postgres: 'config:postgres',
          litellm: 'config:litellm',
        },
      },
      secrets: {
        s3: {
          accesskey: secrets.s3.accessKey,
          secretkey: secrets.s3.secretKey,
        },
        postgres: { username: 'postgres', password: secrets.postgresPassword },
        litellm: { api_key: secrets.modelKey },
      },
    },
    missingDatabase: `${endpoints.postgres}/missing`,
    /** Does what `kubectl create secret …` does with `kubectl apply` or `kubectl patch`. This machine may have no kubectl. */
    async run(command) {
      const [, namespace, name] =
        /^kubectl -n (\S+) create secret generic (\S+) /.exec(command) ?? [];
      const values = command.matchAll(/--from-literal=(\S+?)=(\S+)/g);
      const annotations = {
        'kubectl.kubernetes.io/last-applied-configuration': '{}',
      };
      const stringData = Object.fromEntries(
        [...values].map(([, key, value]) => [key, value]),
      );
      const all = `/api/v1/namespaces/${namespace}/secrets`;
      await admin.request(
        command.includes(' patch secret ')
          ? {
              method: 'PATCH',
              path: `${all}/${name}`,
              query: { fieldManager: 'kubectl-patch' },
              contentType: 'application/merge-patch+json',
              body: { stringData },
            }
          : {
              method: 'POST',
              path: all,
              query: { fieldManager: 'kubectl-client-side-apply' },
              body: { metadata: { name, annotations }, stringData },
            },
      );
    },
  };
}

describeLife('the embedded cluster', { enforces: false }, open);
describeUpdates('the embedded cluster', open);
