import { readFile } from 'node:fs/promises';
import { parse, stringify } from 'yaml';
import { isSampleNamespaceTaken } from '../../../scripts/lib/product';
import { inRoot } from '../../../scripts/lib/settings';
import { applyObject, withEdits } from './applyObject';
import { EMBEDDED, type Ports } from './config';
import { LOOPBACK } from './services/Service';
import type { KubeObject } from './store';

const SAMPLES = [
  'examples/connected/plan-and-apply.yaml',
  'examples/connected/release.yaml',
  'examples/connected/sales-report.yaml',
  'examples/connected/smoke-test.yaml',
  'examples/connected/hourly-sales-report.yaml',
];

/** Creates a team's ordinary Argo namespace with its templates and a CronWorkflow. app-config.embedded.yaml connects it. */
export async function applySampleWorkflow(
  server: string,
  ports: Ports,
  { runsCron }: { runsCron: boolean },
): Promise<void> {
  if (await isSampleNamespaceTaken(server)) return;
  const namespace = EMBEDDED.connectedNamespace;
  const s3 = {
    endpoint: `${LOOPBACK}:${ports.s3}`,
    insecure: true,
    bucket: EMBEDDED.bucket,
    keyFormat: `${namespace}/{{workflow.name}}/{{pod.name}}`,
  };
  const objects: KubeObject[] = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name: 'artifact-repositories',
        namespace,
        annotations: {
          'workflows.argoproj.io/default-artifact-repository': 'default',
        },
      },
      data: { default: stringify({ archiveLogs: true, s3 }) },
    },
  ];
  for (const file of SAMPLES) {
    const sample: KubeObject = parse(await readFile(inRoot(file), 'utf8'));
    const isSuspended = sample.kind === 'CronWorkflow' && !runsCron;
    objects.push({
      ...sample,
      metadata: { ...sample.metadata, namespace },
      ...(isSuspended && { spec: { ...Object(sample.spec), suspend: true } }),
    });
  }
  for (const object of objects)
    await applyObject(server, await withEdits(server, object));
}
