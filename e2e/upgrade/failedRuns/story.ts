import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import type { People } from '../../Person';
import {
  CONNECTED,
  CONNECTED_ARGO,
  findOutsideRun,
  submitWorkflow,
} from '../connectedRuns/story';
import { isEnded } from '../launch';

const TEMPLATE = 'publish';

export const FAILED_LAUNCH = { ...CONNECTED, name: 'failed-publish' };
/** The name of its Workflow. */
export const FAILED_OUTSIDE = 'failed-outside-publish';

/** Leaves two runs whose last step failed after an approved gate, with their Workflows. One started outside Backstage. */
export async function failAfterApproval(
  { rita, adam, petra }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await cluster.create(
    `${CONNECTED_ARGO}/workflowtemplates`,
    parse(readFileSync(join(__dirname, 'publish.yaml'), 'utf8')),
  );
  await rita.untilPipeline(TEMPLATE);
  await rita.client.launch(
    {
      ...FAILED_LAUNCH,
      objective: 'Publish the orders library.',
      pipeline: { name: TEMPLATE },
      parameters: { version: '1.1.0' },
    },
    { idempotencyKey: FAILED_LAUNCH.name },
  );
  await submitWorkflow(cluster, FAILED_OUTSIDE, TEMPLATE, { version: '1.2.0' });
  const outside = await findOutsideRun(adam, FAILED_OUTSIDE);
  const approval = { decision: 'approve', comment: 'Ship it' } as const;
  await adam.decide(FAILED_LAUNCH, approval);
  await adam.decide(outside, approval);
  await petra.decide(outside, approval);
  await adam.until(FAILED_LAUNCH, isEnded);
  await adam.until(outside, isEnded);
}
