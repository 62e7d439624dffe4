import { setTimeout as sleep } from 'node:timers/promises';
import type { Batch } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { isWaiting, type People, type Person } from '../../Person';
import { approve, requestOf } from '../launch';
import { createRefundsPipeline, patchConfigMap, type Edit } from '../pipelines';

const PIPELINE = 'per-component';
const COMPONENTS = ['cart', 'checkout'];

/** The objectives of the batches. In both, the first target is done. */
export const SECOND_WAITS = 'Refund for all components.';
export const SECOND_NOT_LAUNCHED = 'Refund for one component first.';

/** Makes a pipeline run for one component. */
export const WITH_TARGET: Edit[] = [
  [
    'user-parameters: complaints',
    'user-parameters: component\n    agent-workloads.io/target-parameter: component',
  ],
  ['    parameters:\n', "$&      - { name: component, value: '' }\n"],
];

/** The catalog reads them shortly after the portal starts. */
export async function untilComponents(person: Person): Promise<void> {
  for (const name of COMPONENTS) {
    const path = `/catalog/entities/by-name/component/default/${name}`;
    while (!(await person.ask(path)).ok) await sleep(200);
  }
}

export async function allowComponents(
  person: Person,
  cluster: EmbeddedApi,
): Promise<void> {
  await patchConfigMap(cluster, 'agent-workloads-environment', {
    allowed_repositories: 'https://git.example.com/shop',
  });
  await untilComponents(person);
}

async function startBatch(people: People, objective: string): Promise<Batch> {
  const { name: _, ...launch } = requestOf('', {
    objective,
    pipeline: { name: PIPELINE },
  });
  const batch = await people.rita.client.createBatch(
    {
      launch,
      targets: COMPONENTS.map(name => `component:default/${name}`),
      tryFirst: objective === SECOND_NOT_LAUNCHED,
    },
    { idempotencyKey: objective.replace(/\W/g, '-') },
  );
  const first = batch.targets[0]?.workload;
  if (!first) throw new Error(`Nothing was launched: ${JSON.stringify(batch)}`);
  await approve(people, first);
  return batch;
}

/** Leaves two half-finished batches. */
export async function startBatches(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await allowComponents(people.rita, cluster);
  await createRefundsPipeline(people.petra, cluster, PIPELINE, WITH_TARGET);
  await startBatch(people, SECOND_NOT_LAUNCHED);
  const { targets } = await startBatch(people, SECOND_WAITS);
  await people.adam.until(targets[1]?.workload ?? '', isWaiting);
}
