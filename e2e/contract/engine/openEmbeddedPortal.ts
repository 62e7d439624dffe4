import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { KubeConfig } from '@kubernetes/client-node';
import { EmbeddedCluster, type EmbeddedOptions } from '../EmbeddedCluster';
import { installCrds } from '../kubernetes/TestCluster';
import { type Clock, KubeHttp, type TestBackendOptions } from './backend';
import { connect } from './connect';
import type { PortalTarget } from './PortalTarget';
import { startOperator } from './startOperator';

const NAMESPACE = 'control';

/** Starts an embedded cluster, and a portal that reconciles one empty namespace of it. */
export async function openEmbeddedPortal(
  options: EmbeddedOptions &
    Pick<TestBackendOptions, 'clock' | 'config'> & { storeClock?: Clock },
): Promise<PortalTarget> {
  const cluster = new EmbeddedCluster();
  const folder = await mkdtemp(join(tmpdir(), 'contract-control-'));
  const path = join(folder, 'kubeconfig');
  await writeFile(path, await cluster.start(options));
  const config = new KubeConfig();
  config.loadFromFile(path);
  const admin = new KubeHttp(() => config);
  const create = (at: string, body: object) =>
    admin.request({ method: 'POST', path: at, body });
  await installCrds(config);
  await create('/api/v1/namespaces', { metadata: { name: NAMESPACE } });
  const connection = connect(
    { access: { kind: 'kubeconfig', path } },
    NAMESPACE,
    undefined,
    options.storeClock,
  );
  const portal = await startOperator(connection, {
    instance: 'control',
    approves: () => undefined,
    clock: options.clock,
    config: options.config,
  });
  return {
    ...portal,
    connection,
    admin,
    namespace: NAMESPACE,
    async stop() {
      await portal.stop();
      await cluster.stop();
      await rm(folder, { recursive: true, force: true });
    },
  };
}
