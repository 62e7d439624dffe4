import type { WorkloadSummary } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The pipeline of a row, unless the row's title already names it. */
export function formatPipeline({
  objective,
  pipeline,
}: WorkloadSummary): string | undefined {
  const title = pipeline.title ?? pipeline.name;
  return title === objective ? undefined : title;
}
