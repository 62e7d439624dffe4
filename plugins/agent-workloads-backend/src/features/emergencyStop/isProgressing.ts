import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { listTimedWaits } from '../../core/domain/argo/nodes/listTimedWaits';
import { readNodes } from '../../core/domain/argo/nodes/nodes';

/** True if Argo runs the workload's steps, or will go on with them although nobody decides. */
export function isProgressing({ state, workflow }: LiveWorkload): boolean {
  if (state !== 'Suspended' || !workflow) return state === 'Running';
  const reading = readNodes(workflow.status);
  return (
    'nodes' in reading && listTimedWaits(workflow, reading.nodes).length > 0
  );
}
