import { setTimeout as sleep } from 'node:timers/promises';
import type { TargetPullRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import type { People, Person } from '../../Person';
import { allowComponents, WITH_TARGET } from '../batches/story';
import { approve, requestOf } from '../launch';
import { createRefundsPipeline } from '../pipelines';

const PIPELINE = 'opens-pull-requests';
/** By component, what ExternalServer.ts says about its pull request. */
const STATES = { cart: 'merged', checkout: 'open' };

export async function readPullRequest(
  { client }: Person,
  component: string,
): Promise<TargetPullRequest | undefined> {
  return (await client.listPullRequests(component)).items[0];
}

/** Leaves a batch whose runs have reported two pull requests. One is merged, and one is still tracked. */
export async function trackPullRequests(
  people: People,
  cluster: EmbeddedApi,
): Promise<void> {
  const { rita, petra } = people;
  await allowComponents(rita, cluster);
  await createRefundsPipeline(petra, cluster, PIPELINE, [
    ...WITH_TARGET,
    [
      '      env:\n',
      "$&        - { name: COMPONENT, value: '{{workflow.parameters.component}}' }\n",
    ],
    [
      'return { id, ok: true };',
      "return { id, ok: true, url: `https://git.example.com/shop/${process.env.COMPONENT.split('/').pop()}/pull/7` };",
    ],
  ]);
  const { name: _, ...launch } = requestOf('', {
    objective: 'Open a pull request for each component.',
    pipeline: { name: PIPELINE },
  });
  const targets = Object.keys(STATES).map(name => `component:default/${name}`);
  const batch = await rita.client.createBatch(
    { launch, targets, tryFirst: false },
    { idempotencyKey: PIPELINE },
  );
  for (const { workload } of batch.targets)
    await approve(people, workload ?? '');
  for (const [component, state] of Object.entries(STATES))
    while ((await readPullRequest(rita, component))?.state !== state)
      await sleep(1_000);
}
