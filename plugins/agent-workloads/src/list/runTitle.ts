import {
  formatScheduledTime,
  type WorkloadSummary,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

export type TitledRun = Pick<WorkloadSummary, 'objective'> &
  Partial<
    Pick<
      WorkloadSummary,
      'pipeline' | 'external' | 'scheduledTime' | 'timeZone'
    >
  >;

/** What a run does. An outside run without a title has only its Workflow's name, so it takes its job's. */
export function getRunName({
  objective,
  pipeline,
  external,
}: TitledRun): string {
  return objective === external?.workflowName
    ? (external.cronWorkflow ?? pipeline?.title ?? pipeline?.name ?? objective)
    : objective;
}

/** What a row leads with. The scheduled time comes first, because a long title is cut at its end. */
export function getRunTitle(run: TitledRun): string {
  return [formatScheduledTime(run), getRunName(run)]
    .filter(Boolean)
    .join(' · ');
}

/** The title among the runs of one job or pipeline, whose name would be in every row. */
export function getTitleInJob(run: TitledRun): string {
  return run.objective === run.external?.workflowName
    ? (formatScheduledTime(run) ?? run.objective)
    : getRunTitle(run);
}

/** The pipeline of a row, unless its title or its CronWorkflow already names it. */
export function formatPipeline(run: TitledRun): string | undefined {
  const { pipeline, external } = run;
  const title = pipeline?.title ?? pipeline?.name;
  return [getRunName(run), external?.cronWorkflow].includes(title)
    ? undefined
    : title;
}
