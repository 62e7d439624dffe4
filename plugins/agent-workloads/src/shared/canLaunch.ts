import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** A refusal is one of a pipeline's problems. */
export const canLaunch = ({ forPrograms, problems }: PipelineView): boolean =>
  !forPrograms && problems.length === 0;
