import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { getRunDeadline } from '../../core/domain/argo/effectiveSpec';
import { readNodes } from '../../core/domain/argo/nodes/nodes';
import type { Workflow } from '../../core/domain/argo/types';
import type { ActiveRun } from '../../core/domain/job/Job';
import { readRunWait } from '../../core/domain/run/readRunWait';
import { describeCauseKind } from '../../core/domain/workload/stepCause';

type Progress = ReturnType<ActiveRun['readProgress']>;

/** Undefined unless the run can count as stuck. Whoever launches a template can give it values that take far longer. */
export function getWatchedWorkflow(live: LiveWorkload): Workflow | undefined {
  const { workflow, resource, schedule } = live;
  if (workflow?.status?.finishedAt || live.status.finishedAt) return undefined;
  return resource.requester && !schedule ? undefined : workflow;
}

export function toActiveRun(live: LiveWorkload): ActiveRun | undefined {
  const workflow = getWatchedWorkflow(live);
  if (!workflow) return undefined;
  return {
    name: live.resource.name,
    createdAt: workflow.metadata.creationTimestamp,
    startedAt: workflow.status?.startedAt ?? undefined,
    scheduledTime: live.scheduledTime,
    deadline: getRunDeadline(workflow),
    readProgress() {
      const reading = readNodes(workflow.status);
      return {
        wait: readWait(live, workflow),
        cause: describeCauseKind(live.status),
        steps: 'nodes' in reading ? Object.values(reading.nodes) : [],
      };
    },
  };
}

function readWait(
  { state, connection }: LiveWorkload,
  workflow: Workflow,
): Progress['wait'] {
  const wait = readRunWait(workflow, connection);
  if (
    state === 'Suspended' ||
    workflow.spec.suspend ||
    wait?.state === 'Paused'
  )
    return 'Held';
  if (wait) return 'Queued';
  return workflow.status?.phase ? undefined : 'Unclaimed';
}
