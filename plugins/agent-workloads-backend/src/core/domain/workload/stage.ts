import {
  type AgentWorkload,
  isFinalPhase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Run } from '../run/readWorkflow';

/** The state of the attempt at the start of the reconcile. */
export type Stage =
  /** No Workflow exists yet. */
  | 'new'
  | 'running'
  /** Argo has ended the run, and the status does not say so yet. */
  | 'over'
  /** The run can't continue: its Workflow is deleted, being deleted, or recreated under the same name. */
  | 'lost'
  /** The status has the final phase. This stays true after Argo has deleted the Workflow. */
  | 'ended';

export function computeStage({
  workload: { status },
  attempt,
  run,
}: {
  workload: Pick<AgentWorkload, 'status'>;
  attempt: number;
  /** The attempt's own Workflow. One that replaced it under the same name does not count. */
  run?: Run;
}): Stage {
  const attemptStatus = status?.attempt === attempt ? status : undefined;
  if (isFinalPhase(attemptStatus?.phase)) return 'ended';
  if (!run) return attemptStatus?.argoWorkflow ? 'lost' : 'new';
  if (run.ended) return 'over';
  return run.deleting ? 'lost' : 'running';
}
