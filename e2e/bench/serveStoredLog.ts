import { runPrefix } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  anEnvironment,
  aWorkflow,
  aWorkload,
  getRunScope,
  InMemoryArtifactStore,
  InMemoryClusterStore,
  NODE_IDS,
  serveTestBackend,
} from './backend';

/** Starts a backend that compresses its responses, with a run whose step has written this log. */
export async function serveStoredLog(
  log: Buffer,
): Promise<{ logUrl: string; stop(): Promise<unknown> }> {
  const store = new InMemoryClusterStore();
  const bucket = new InMemoryArtifactStore();
  const workflow = aWorkflow('waiting');
  const { name, namespace, uid } = workflow.metadata;
  const workload = aWorkload({
    status: {
      phase: 'Suspended',
      attempt: 1,
      argoWorkflow: { name, namespace, uid },
    },
  });
  const key = `${runPrefix(getRunScope(workload), uid)}main.log`;
  const step = workflow.status?.nodes?.[NODE_IDS.dom];
  if (step) step.outputs = { artifacts: [{ name: 'main-logs', s3: { key } }] };
  bucket.put('artifacts', key, log);
  store.put(anEnvironment());
  store.put(workload);
  store.put(workflow);
  const { url, stop } = await serveTestBackend({
    bucket,
    compresses: true,
    connection: { store },
  });
  const run = `${store.name}/${namespace}/${workload.metadata.name}`;
  return {
    logUrl: `${url}/workloads/${run}/attempts/1/nodes/${NODE_IDS.dom}/log`,
    stop,
  };
}
