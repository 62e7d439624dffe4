import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { EMBEDDED } from '@agent-workloads/dev-cluster/src/config';
import {
  KINDS,
  type ObjectStore,
} from '@agent-workloads/dev-cluster/src/store';
import { parse } from 'yaml';

const ROOT = join(__dirname, '../..');

/** The pipelines and the policy that `npm start` creates. */
export async function createExamples(store: ObjectStore): Promise<void> {
  const { namespace } = EMBEDDED;
  const read = (file: string) => readFile(join(ROOT, 'examples', file), 'utf8');
  for (const example of ['approvals', 'refund-agent']) {
    const pipeline = parse(await read(`${example}/pipeline.yaml`));
    pipeline.metadata.namespace = namespace;
    await store.create(KINDS.WorkflowTemplate, pipeline);
  }
  await store.create(KINDS.ConfigMap, {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { namespace, name: 'agent-workloads-policies' },
    data: { 'approvals.rego': await read('policies/amount-limit.rego') },
  });
}
