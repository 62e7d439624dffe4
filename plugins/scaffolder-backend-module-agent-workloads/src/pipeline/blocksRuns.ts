import type { LintProblem } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Whether a lint warning means that runs can't work. It isn't an error, because the cause can be fixed outside the pipeline. */
export const blocksRuns = ({ rule }: LintProblem): boolean =>
  rule === 'missing-in-environment' || rule === 'too-few-approvers';
