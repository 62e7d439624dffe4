import {
  isFinalPhase,
  isRequestId,
  type AgentWorkload,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getErrorMessage } from '../../core/domain/text';
import { needsRetiredKey } from '../../core/domain/workload/seals/needsRetiredKey';
import { resealSchedule } from '../../core/domain/workload/seals/schedule';
import type { Sealer } from '../../core/domain/workload/seals/Sealer';
import { createWorkloadSeals } from '../../core/domain/workload/seals/WorkloadSeals';
import { toStopTarget } from '../../core/domain/workload/storedStops';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listOwnedWorkflows } from '../../core/reconciler/findRun';
import { toQueueKey } from '../../core/reconciler/queueKeys';
import type { SetupServices } from './services';
import { skippedCheck } from '../provisioning';

const CHECK_TITLE =
  'No stop, schedule or unfinished run needs a retired integrity key';
const MAX_NAMED = 10;

/** Names what would stop working in a cluster without the retired keys. */
export async function checkRetiredKeys(
  services: SetupServices,
  store: ClusterStore,
): Promise<SetupLine[]> {
  if (services.config.retiredIntegrityKeys.length === 0) return [];
  let names: string[];
  try {
    names = await listDependents(services, store);
  } catch (error) {
    return [skippedCheck(getErrorMessage(error), 'Retired integrity keys')];
  }
  if (names.length === 0) return [{ what: CHECK_TITLE, healthy: true }];
  const named = names.slice(0, MAX_NAMED).join(', ');
  const more =
    names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '';
  return [
    {
      what: 'A retired integrity key is still needed',
      healthy: true,
      warning: true,
      reason: `It has sealed ${named}${more}. Keep it in agentWorkloads.integrity.retiredKeys for now`,
    },
  ];
}

/** Throws if anything can't be read, because that may need a key too. */
async function listDependents(
  { sealer, stops }: SetupServices,
  store: ClusterStore,
): Promise<string[]> {
  const { workloads, workflows, schedules, clusterUid } = store;
  const copy = await stops.leases.find(lease => lease.store === store)?.read();
  if (copy?.problem) throw new Error(copy.problem);
  for (const { synced, problem } of [workloads, workflows, schedules.cache])
    if (problem || !synced)
      throw new Error(problem ?? "the cluster hasn't been read yet");
  const active = stops.list().filter(({ releasedAt }) => !releasedAt);
  // Its client can't use the approval before the release.
  const isHeld = (workload: AgentWorkload) =>
    isRequestId(workload.metadata.name) &&
    workload.status?.phase === 'Completed' &&
    active.some(stop => stops.covers(stop, toStopTarget(store.name, workload)));
  return [
    ...(copy?.hasRetiredSeal ? ['the emergency stops'] : []),
    ...schedules.cache
      .list()
      .filter(schedule => resealSchedule(sealer, clusterUid, schedule))
      .map(({ metadata }) => `the schedule ${toQueueKey(metadata)}`),
    ...workloads
      .list()
      .filter(
        workload =>
          (!isFinalPhase(workload.status?.phase) || isHeld(workload)) &&
          needsRetiredKey(sealer, each => verifyAttempt(each, store, workload)),
      )
      .map(({ metadata }) => `the run ${toQueueKey(metadata)}`),
  ];
}

/** Verifies the seals on which the current attempt depends. */
function verifyAttempt(
  sealer: Sealer,
  store: ClusterStore,
  workload: AgentWorkload,
): void {
  const seals = createWorkloadSeals(sealer, store.clusterUid, workload);
  const { attempt = 1, gates = [] } = workload.status ?? {};
  seals.getRequester(workload, attempt);
  seals.getSeriesId(workload);
  for (const gate of gates) seals.readGate(gate);
  for (const workflow of listOwnedWorkflows(store, workload))
    seals.readStart(workflow, attempt);
}
