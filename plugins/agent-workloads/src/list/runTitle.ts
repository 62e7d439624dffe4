import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';

export type TitledRun = Pick<WorkloadSummary, 'objective'> &
  Partial<Pick<WorkloadSummary, 'pipeline' | 'external'>>;

/** What a row leads with. An outside run without a title has only its Workflow's name, so it takes its job's. */
export function getRunTitle({
  objective,
  pipeline,
  external,
}: TitledRun): string {
  return objective === external?.workflowName
    ? (external.cronWorkflow ?? pipeline?.title ?? pipeline?.name ?? objective)
    : objective;
}

/** The pipeline of a row, unless its title or its CronWorkflow already names it. */
export function formatPipeline(run: TitledRun): string | undefined {
  const { pipeline, external } = run;
  const title = pipeline?.title ?? pipeline?.name;
  return [getRunTitle(run), external?.cronWorkflow].includes(title)
    ? undefined
    : title;
}
