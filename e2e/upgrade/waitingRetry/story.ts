import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { EmbeddedApi } from '../../browser/EmbeddedApi';
import { hasEnded, isWaiting, type People } from '../../Person';
import { CONNECTED, CONNECTED_ARGO } from '../connectedRuns/story';

const TEMPLATE = 'publish-and-announce';
export const RETRIED = { ...CONNECTED, name: 'retried-publish' };

/** Adds a step after the one that fails. */
function buildTemplate(): object {
  const template = parse(
    readFileSync(join(__dirname, '../failedRuns/publish.yaml'), 'utf8'),
  );
  const { templates } = template.spec;
  templates[0].steps.push([{ name: 'announce', template: 'announce' }]);
  templates.push({
    name: 'announce',
    container: { image: 'busybox:1.37', command: ['echo', 'Announced'] },
  });
  return { ...template, metadata: { name: TEMPLATE } };
}

/** Leaves a run of Rita's that failed after its approved gate. Adam has retried it, and the retry waits for approval. */
export async function requestRetry(
  { rita, adam, petra }: People,
  cluster: EmbeddedApi,
): Promise<void> {
  await cluster.create(`${CONNECTED_ARGO}/workflowtemplates`, buildTemplate());
  await rita.untilPipeline(TEMPLATE);
  await rita.client.launch(
    {
      ...RETRIED,
      objective: 'Publish and announce the orders library.',
      pipeline: { name: TEMPLATE },
      parameters: { version: '1.3.0' },
    },
    { idempotencyKey: RETRIED.name },
  );
  await petra.decide(RETRIED, { decision: 'approve' });
  await adam.until(RETRIED, hasEnded);
  await adam.client.retryRun(RETRIED, { attempt: 1 });
  await petra.until(RETRIED, run => run.attempt === 2 && isWaiting(run));
}
