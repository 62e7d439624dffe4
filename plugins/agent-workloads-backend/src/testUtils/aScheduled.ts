import {
  LABELS,
  type AgentWorkload,
  type Phase,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getScheduledWorkloadName } from '../core/domain/workload/launch/scheduledNames';
import { aWorkload } from './aWorkload';

/** A workload that the schedule of `aSchedule()` launched for this time. */
export function aScheduled(time: string, phase: Phase): AgentWorkload {
  const name = getScheduledWorkloadName('nightly', new Date(time));
  const run = { name: `${name}-1`, namespace: 'demo', uid: `run-${name}` };
  return aWorkload({
    metadata: { name, uid: name, labels: { [LABELS.schedule]: 'nightly' } },
    status: { phase, ...(phase !== 'Pending' && { argoWorkflow: run }) },
  });
}
