import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { KubeConfig } from '@kubernetes/client-node';
import { afterAll } from 'vitest';
import { EmbeddedCluster } from '../EmbeddedCluster';
import { installCrds } from '../kubernetes/TestCluster';
import { KubeHttp } from './backend';
import { connect } from './connect';
import { describeGateResolver } from './describeGateResolver';

const NAMESPACE = 'engine';
const cluster = new EmbeddedCluster();
let folder: string | undefined;

afterAll(async () => {
  await cluster.stop();
  if (folder) await rm(folder, { recursive: true, force: true });
});

/** The backend reads its kubeconfig from a file. */
async function kubeconfigFile(): Promise<string> {
  folder = await mkdtemp(join(tmpdir(), 'contract-engine-'));
  const path = join(folder, 'kubeconfig');
  // The runs have no pods, so they need no image.
  const text = await cluster.start({ argo: { images: {} } });
  await writeFile(path, text);
  return path;
}

describeGateResolver(
  'gates ended by a write to a Workflow of the embedded cluster',
  async () => {
    const path = await kubeconfigFile();
    const config = new KubeConfig();
    config.loadFromFile(path);
    await installCrds(config);
    const admin = new KubeHttp(() => config);
    await admin.request({
      method: 'POST',
      path: '/api/v1/namespaces',
      body: { metadata: { name: NAMESPACE } },
    });
    const { resolver } = connect(
      { access: { kind: 'kubeconfig', path } },
      NAMESPACE,
    );
    return { resolver, admin, namespace: NAMESPACE };
  },
);
