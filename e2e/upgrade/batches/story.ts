import { setTimeout as sleep } from 'node:timers/promises';
import type { Batch } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { isWaiting, type People, type Person } from '../../Person';
import { approve, requestOf } from '../launch';
import { createRefundsPipeline, patchConfigMap } from '../pipelines';

const PIPELINE = 'per-component';
const COMPONENTS = ['cart', 'checkout'];

/** The objectives of the batches. In both, the first target is done. */
export const SECOND_WAITS = 'Refund for all components.';
export const SECOND_NOT_LAUNCHED = 'Refund for one component first.';

/** The catalog reads them shortly after the portal starts. */
export async function untilComponents(person: Person): Promise<void> {
  for (const name of COMPONENTS) {
    const path = `/catalog/entities/by-name/component/default/${name}`;
    while (!(await person.ask(path)).ok) await sleep(200);
  }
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
  await patchConfigMap(cluster, 'agent-workloads-environment', {
    allowed_repositories: 'https://git.example.com/shop',
  });
  await createRefundsPipeline(people.petra, cluster, PIPELINE, [
    [
      '  annotations:\n',
      '$&    agent-workloads.io/user-parameters: component\n    agent-workloads.io/target-parameter: component\n',
    ],
    ['    parameters:\n', "$&      - { name: component, value: '' }\n"],
  ]);
  await untilComponents(people.rita);
  await startBatch(people, SECOND_NOT_LAUNCHED);
  const { targets } = await startBatch(people, SECOND_WAITS);
  await people.adam.until(targets[1]?.workload ?? '', isWaiting);
}
