import { writeFile } from 'node:fs/promises';
import { z } from 'zod';
import { S3ObjectStore } from '../adapters/S3ObjectStore';
import {
  bucketOptions,
  identifier,
  readOptions,
  storeAccess,
  type Environment,
} from '../options';
import type { Log } from '../ports';
import { checkConnection, checkDns, toAddress } from './connections';

const storageOptions = bucketOptions.extend({
  NAMESPACE: identifier,
  WORKFLOW_UID: identifier,
  OUTPUT_FILE: z.string(),
  // The kubelet sets these. The embedded cluster has no pods, and so no pod network.
  KUBERNETES_SERVICE_HOST: z.string().optional(),
  KUBERNETES_SERVICE_PORT: z.coerce.number().default(443),
});

/** Checks what every step needs. It writes to S3 itself and through Argo, because each has its own settings. */
export async function checkStorage(
  environment: Environment,
  log: Log,
): Promise<void> {
  const options = readOptions(storageOptions, environment);
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } =
    options;
  if (host) {
    await checkDns('kubernetes.default.svc');
    await checkConnection(
      'the Kubernetes API server',
      { host, port },
      'Set apiServerCidrs and apiServerPorts to what "kubectl get endpointslice kubernetes -n default" shows, and change the environment',
    );
  }
  await checkConnection(
    'S3',
    toAddress(options.S3_ENDPOINT),
    'Check s3Endpoint, and that serviceNamespaces or s3Cidrs covers it',
  );
  await new S3ObjectStore({
    ...storeAccess(options),
    patienceSeconds: 10,
    log,
  }).put(
    `agent-workloads-trial/${options.NAMESPACE}/step.txt`,
    Buffer.from(options.WORKFLOW_UID),
    { contentType: 'text/plain' },
  );
  await writeFile(options.OUTPUT_FILE, options.WORKFLOW_UID);
}
