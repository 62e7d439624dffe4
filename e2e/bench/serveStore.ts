import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyObject } from '@agent-workloads/dev-cluster/src/applyObject';
import { createKubernetesServer } from '@agent-workloads/dev-cluster/src/kubernetes';
import type { ObjectStore } from '@agent-workloads/dev-cluster/src/store';
import { parse } from 'yaml';

const CRDS = join(__dirname, '../../plugins/agent-workloads-common/crds');
const FIRST_PORT = 22_400;

async function listen(store: ObjectStore) {
  for (let port = FIRST_PORT; ; port++) {
    try {
      return await createKubernetesServer({ store, port });
    } catch (error) {
      if (port === FIRST_PORT + 20) throw error;
    }
  }
}

/** Starts an API server with our CRDs, and writes its `kubeconfig` into the folder. */
export async function serveStore(
  store: ObjectStore,
  folder: string,
): Promise<void> {
  const server = await listen(store);
  for (const plural of ['agentworkloads', 'agentworkloadschedules'])
    await applyObject(
      server.url,
      parse(
        readFileSync(join(CRDS, `${plural}.agent-workloads.io.yaml`), 'utf8'),
      ),
    );
  writeFileSync(join(folder, 'kubeconfig'), server.kubeconfig());
}
