import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { EmbeddedApi } from '../browser/EmbeddedApi';
import { applyRefunds } from '../browser/refunds';
import { refOf, type Person } from '../Person';

export type Edit = [before: string, after: string];

export const readExample = (file: string): string =>
  readFileSync(join(__dirname, '../../examples', file), 'utf8');

/** Creates a copy of the example pipeline for requests. */
export async function createRequestPipeline(
  petra: Person,
  cluster: EmbeddedApi,
  name: string,
  owner = 'group:default/platform',
): Promise<void> {
  const pipeline = parse(readExample('approvals/pipeline.yaml'));
  pipeline.metadata.name = name;
  pipeline.metadata.annotations['agent-workloads.io/owner'] = owner;
  await cluster.create(
    '/apis/argoproj.io/v1alpha1/namespaces/agent-workloads-demo/workflowtemplates',
    pipeline,
  );
  await petra.untilPipeline(name);
}

function applyEdit(text: string, [before, after]: Edit): string {
  if (!text.includes(before))
    throw new Error(`The example no longer has "${before}". Update the story.`);
  return text.replace(before, after);
}

/** Creates a copy of the example pipeline for refunds. Rita's group owns it. */
export async function createRefundsPipeline(
  petra: Person,
  cluster: EmbeddedApi,
  name: string,
  edits: Edit[] = [],
): Promise<void> {
  await applyRefunds(file => edits.reduce(applyEdit, file), { name, cluster });
  await petra.untilPipeline(name);
}

export async function savePolicy(
  { client }: Person,
  pipeline: string,
  text: string,
  tests = '',
): Promise<void> {
  const { version } = await client.getPolicy(refOf(pipeline));
  await client.putPolicy(refOf(pipeline), { text, tests, version });
}

/** Sets keys of a ConfigMap in the example environment. At its start, the embedded cluster keeps only what kubectl has set. */
export function patchConfigMap(
  cluster: EmbeddedApi,
  name: string,
  data: Record<string, string>,
): Promise<void> {
  const path = `/api/v1/namespaces/agent-workloads-demo/configmaps/${name}`;
  return cluster.patch(`${path}?fieldManager=kubectl-patch`, { data });
}

export async function confirmPolicy(
  { client }: Person,
  pipeline: string,
): Promise<void> {
  const { version } = await client.getPolicy(refOf(pipeline));
  await client.confirmPolicy(refOf(pipeline), { version });
}
