import type {
  AgentWorkload,
  AgentWorkloadSchedule,
  AgentWorkloadScheduleStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { canonicalJson } from '../../core/domain/digest';
import { toSeconds } from '../../core/domain/time';
import { sealsOf } from '../../core/domain/seals/WorkloadSeals';
import { timeOf } from '../../core/domain/schedule/scheduledNames';
import { whatIsDue, type Due, type DueWork } from './due';
import { withCondition } from '../../core/domain/workload/conditions';
import { stopOf } from '../../core/domain/workload/stop';
import type { ObjectRef } from '../../core/kube/ClusterStore';
import {
  launchScheduled,
  notLaunched,
  type LaunchOutcome,
} from './launchScheduled';
import type { SchedulePorts } from './SchedulePorts';
import { seeSchedule } from './SeenSchedule';

/** Retry interval for problems that a person must fix. */
const MEND_MS = 60_000;

/** One pass for one schedule. Safe to repeat after a crash between any two writes. */
export async function reconcileSchedule(
  ports: SchedulePorts,
  ref: ObjectRef,
): Promise<{ recheckAt?: Date }> {
  const { store, clock } = ports;
  const mendAt = new Date(clock.now().getTime() + MEND_MS);
  const cached = store.schedules.cache.get(ref);
  if (!cached) return {};
  if (store.writeProblem) return { recheckAt: mendAt };
  const isDue = planOf(ports, cached).due.kind !== 'nothing';
  // The cache may be old: somebody may have suspended the schedule, or the last pass may have launched this time.
  const schedule = isDue ? await store.schedules.read(ref) : cached;
  if (!schedule || schedule.metadata.deletionTimestamp) return {};
  const plan = planOf(ports, schedule);
  for (const workload of plan.stop) await stop(ports, workload, ref.name);
  const outcome = await handle(ports, schedule, plan.due);
  await writeStatus(
    ports,
    schedule,
    statusAfter(ports, schedule, plan, outcome),
  );
  for (const { metadata } of plan.remove)
    await store.deleteWorkload(metadata, metadata.uid);
  const isBlocked = plan.due.kind === 'launch' && !outcome?.handled;
  return { recheckAt: isBlocked ? mendAt : plan.next };
}

function planOf(
  { store, sealer, clock }: SchedulePorts,
  schedule: AgentWorkloadSchedule,
): DueWork {
  const { namespace, name } = schedule.metadata;
  return whatIsDue({
    schedule,
    workloads: store.workloads
      .list(namespace)
      .filter(workload => timeOf(name, workload) !== undefined),
    changedAt: seeSchedule(sealer, store, schedule).requester?.at,
    now: clock.now(),
  });
}

async function handle(
  ports: SchedulePorts,
  schedule: AgentWorkloadSchedule,
  due: Due,
): Promise<LaunchOutcome | undefined> {
  switch (due.kind) {
    case 'launch':
      return launchScheduled(ports, schedule, due.name);
    case 'skip':
      return { condition: notLaunched(due.reason, due.message), handled: true };
    case 'invalid':
      return {
        condition: notLaunched(due.reason, due.message),
        handled: false,
      };
    default:
      return undefined;
  }
}

function statusAfter(
  { clock }: SchedulePorts,
  { metadata, status }: AgentWorkloadSchedule,
  { due, observedTimes }: DueWork,
  outcome: LaunchOutcome | undefined,
): AgentWorkloadScheduleStatus {
  const at = { generation: metadata.generation, now: toSeconds(clock.now()) };
  return {
    ...status,
    observedTimes,
    ...('time' in due &&
      outcome?.handled && { lastScheduleTime: toSeconds(due.time) }),
    ...(outcome && {
      conditions: withCondition(
        status?.conditions ?? [],
        outcome.condition,
        at,
      ),
    }),
  };
}

async function writeStatus(
  { store }: SchedulePorts,
  schedule: AgentWorkloadSchedule,
  status: AgentWorkloadScheduleStatus,
): Promise<void> {
  if (canonicalJson(status) === canonicalJson(schedule.status ?? {})) return;
  await store.schedules.replaceStatus(schedule, status);
}

/** Asks the reconciler to end a run, as people do in the portal. */
async function stop(
  { store, sealer, clock }: SchedulePorts,
  workload: AgentWorkload,
  schedule: string,
): Promise<void> {
  const seals = sealsOf(sealer, store.clusterUid, workload);
  const attempt = workload.status?.attempt ?? 1;
  const requests = seals.readRequests(workload.status);
  if (stopOf(workload, attempt, requests.stopRequest)) return;
  const stopRequest = seals.sealStopRequest({
    attempt,
    strategy: 'Stop',
    by: `the schedule ${schedule}`,
    at: clock.now().toISOString(),
  });
  await store.replaceStatus(workload, { ...workload.status, stopRequest });
}
