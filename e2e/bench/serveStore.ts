import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyObject } from '@agent-workloads/dev-cluster/src/applyObject';
import type { ObjectStore } from '@agent-workloads/dev-cluster/src/store';
import { parse } from 'yaml';
import { listen } from './startCluster';

const CRDS = join(__dirname, '../../plugins/agent-workloads-common/crds');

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
