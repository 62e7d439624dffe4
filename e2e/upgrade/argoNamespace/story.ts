import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { hasEnded, type People, type Person } from '../../Person';
import { runTemplate } from '../generatedPipeline/runTemplate';

export const JOBS = { cluster: 'embedded', namespace: 'jobs-research' };
/** The pattern's own owner is another group. */
export const JOBS_OWNER = 'group:default/market-research';
export const FIRST_EXAMPLE = 'first-example';

/** Launches the template that a new namespace comes with, and waits for the run's end. */
export async function runExample(
  person: Person,
  name: string,
): Promise<WorkloadDetail> {
  await person.client.launch(
    { ...JOBS, name, pipeline: { name: 'example' } },
    { idempotencyKey: name },
  );
  return person.until({ ...JOBS, name }, hasEnded);
}

/** Leaves a namespace from the template Argo namespace, which a pattern connects, with a completed run. */
export async function createArgoNamespace({
  rita,
  petra,
}: People): Promise<void> {
  await runTemplate(petra, 'argo-namespace', {
    ...JOBS,
    title: 'Research jobs',
    owner: JOBS_OWNER,
    group: 'research',
    delivery: 'apply',
  });
  await rita.untilPipeline('example');
  await runExample(rita, FIRST_EXAMPLE);
}
