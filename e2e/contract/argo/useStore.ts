import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import type { ClusterConnection } from '../engine/backend';
import { connect } from '../engine/connect';
import type { ArgoCluster } from './ArgoCluster';

/** Connects the backend's client to the cluster for the tests of a suite. */
export function useStore(
  argo: () => ArgoCluster,
): () => ClusterConnection['store'] {
  let folder: string;
  let store: ClusterConnection['store'];
  beforeAll(async () => {
    const { config, namespace } = argo().kube;
    folder = await mkdtemp(join(tmpdir(), 'contract-argo-'));
    const path = join(folder, 'kubeconfig');
    await writeFile(path, config.exportConfig());
    ({ store } = connect({ access: { kind: 'kubeconfig', path } }, namespace));
  });
  afterAll(async () => {
    await store.stop();
    await rm(folder, { recursive: true });
  });
  return () => store;
}
