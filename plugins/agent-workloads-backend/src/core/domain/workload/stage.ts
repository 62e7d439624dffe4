import {
  type AgentWorkload,
  isFinalPhase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Run } from '../run/Run';
import { isExternalRun } from './externalRun';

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
  workload,
  attempt,
  run,
}: {
  workload: Pick<AgentWorkload, 'spec' | 'status'>;
  attempt: number;
  /** The attempt's own Workflow. One that replaced it under the same name does not count. */
  run?: Run;
}): Stage {
  const { status } = workload;
  const attemptStatus = status?.attempt === attempt ? status : undefined;
  if (isFinalPhase(attemptStatus?.phase)) return 'ended';
  // An external run is never new, so the controller never creates a Workflow for it.
  if (!run)
    return attemptStatus?.argoWorkflow || isExternalRun(workload)
      ? 'lost'
      : 'new';
  if (run.ended) return 'over';
  return run.deleting ? 'lost' : 'running';
}
