import {
  formatScheduledTime,
  type AgentWorkloadSpec,
  type ScheduledRun,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** What a search looks at. Never parameters: a match would reveal them to callers who may not read them. */
export function listSearchTexts(
  name: string,
  run: ScheduledRun & { spec: AgentWorkloadSpec },
): string[] {
  const { objective, orchestration } = run.spec;
  // The archive's query expects the Workflow's name last.
  return [
    name,
    objective,
    formatScheduledTime(run),
    orchestration.workflowRef?.name,
  ].filter(text => text !== undefined);
}
