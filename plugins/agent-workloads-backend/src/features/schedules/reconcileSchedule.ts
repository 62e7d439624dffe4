import type {
  AgentWorkload,
  AgentWorkloadSchedule,
  AgentWorkloadScheduleStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { recordLaunchKey } from '../../core/api/launch/recordLaunchKey';
import { canonicalJson } from '../../core/domain/digest';
import { toKubeTimestamp } from '../../core/domain/time';
import { withCondition } from '../../core/domain/workload/conditions';
import { getScheduledTime } from '../../core/domain/workload/launch/scheduledNames';
import { sealSchedule } from '../../core/domain/workload/seals/schedule';
import { createWorkloadSeals } from '../../core/domain/workload/seals/WorkloadSeals';
import { getStopIntent, type StopState } from '../../core/domain/workload/stop';
import type { ObjectRef } from '../../core/kube/storedObjects';
import { planSchedule, type DueRun, type SchedulePlan } from './planSchedule';
import {
  CANNOT_START,
  findRequesterHold,
  findRequesterRefusal,
  launchScheduled,
  notLaunchedCondition,
  REQUESTER_REFUSED,
  type LaunchOutcome,
  type ScheduleDependencies,
} from './launchScheduled';
import { toLiveSchedule } from './LiveSchedule';

/** Retry interval for problems that a person must fix. */
const RETRY_INTERVAL_MS = 60_000;

/** Reconciles one schedule. Safe to repeat after a crash between any two writes. */
export async function reconcileSchedule(
  ports: ScheduleDependencies,
  ref: ObjectRef,
): Promise<{ requeueAt?: Date }> {
  const { store, clock } = ports;
  const retryAt = new Date(clock.now().getTime() + RETRY_INTERVAL_MS);
  const cached = store.schedules.cache.get(ref);
  if (!cached) return {};
  if (store.writeProblem ?? store.manifestProblem)
    return { requeueAt: retryAt };
  const isDue = planFromCache(ports, cached).due.kind !== 'nothing';
  // The cache may be stale: the schedule may have been suspended, or the last reconcile may have launched this run.
  const read = isDue ? await store.schedules.read(ref) : cached;
  if (!read || read.metadata.deletionTimestamp) return {};
  const schedule = await sealTimingChange(ports, read);
  // The template has not been validated.
  const { orchestration } = schedule.spec.workloadTemplate.spec;
  const pipeline = orchestration?.workflowTemplateRef?.name;
  const target = { cluster: store.name, namespace: ref.namespace, pipeline };
  const stops = isDue ? await ports.stops.read(target) : undefined;
  const plan = planFromCache(ports, schedule, stops);
  for (const workload of plan.stop)
    await requestStop(ports, workload, ref.name);
  const outcome = await handleDueRun(ports, schedule, plan.due);
  await writeStatus(
    ports,
    schedule,
    computeNextStatus(ports, schedule, plan, outcome),
  );
  for (const workload of plan.remove) {
    await recordLaunchKey(ports, store, workload);
    await store.deleteWorkload(workload.metadata, workload.metadata.uid);
  }
  const isBlocked = outcome?.handled === false && plan.due.kind !== 'invalid';
  return { requeueAt: isBlocked ? retryAt : plan.next };
}

/** Keeps the requester of a schedule whose timing was changed outside the API. The seal outlasts only one such change. */
async function sealTimingChange(
  { store, sealer, clock }: ScheduleDependencies,
  schedule: AgentWorkloadSchedule,
): Promise<AgentWorkloadSchedule> {
  const { requester } = toLiveSchedule(sealer, store, schedule);
  const { generation = 1 } = schedule.metadata;
  if (!requester || requester.generation === generation) return schedule;
  const at = clock.now().toISOString();
  const current = { ...requester, generation, at };
  return store.schedules.replace(
    sealSchedule(sealer, store.clusterUid, schedule, current),
  );
}

function planFromCache(
  { store, sealer, clock }: ScheduleDependencies,
  schedule: AgentWorkloadSchedule,
  stops?: StopState,
): SchedulePlan {
  const { namespace, name } = schedule.metadata;
  return planSchedule({
    schedule,
    workloads: store.workloads
      .list(namespace)
      .filter(workload => getScheduledTime(name, workload) !== undefined),
    changedAt: toLiveSchedule(sealer, store, schedule).requester?.at,
    stops,
    now: clock.now(),
  });
}

async function handleDueRun(
  ports: ScheduleDependencies,
  schedule: AgentWorkloadSchedule,
  due: DueRun,
): Promise<LaunchOutcome | undefined> {
  const { metadata, status } = schedule;
  // A takeover must end the refusal before the next time is due.
  const hold =
    due.kind !== 'launch' &&
    findRequesterRefusal(schedule) &&
    (await findRequesterHold(ports, schedule));
  if (hold) return { condition: hold, handled: due.kind === 'skip' };
  const failure = status?.conditions?.find(
    ({ reason, observedGeneration }) =>
      reason === CANNOT_START && observedGeneration === metadata.generation,
  );
  // It is late because it couldn't start, and people need that cause.
  if (failure && due.kind === 'skip' && due.reason === 'TooLate')
    return {
      condition: notLaunchedCondition(CANNOT_START, failure.message),
      handled: true,
    };
  switch (due.kind) {
    case 'launch':
      return launchScheduled(ports, schedule, due.name);
    case 'skip':
    case 'invalid':
      return {
        condition: notLaunchedCondition(due.reason, due.message),
        handled: due.kind === 'skip',
      };
    default:
      return undefined;
  }
}

function computeNextStatus(
  { clock }: ScheduleDependencies,
  { metadata, status }: AgentWorkloadSchedule,
  { due, observedTimes }: SchedulePlan,
  outcome: LaunchOutcome | undefined,
): AgentWorkloadScheduleStatus {
  const observed = {
    generation: metadata.generation,
    now: toKubeTimestamp(clock.now()),
  };
  return {
    ...status,
    observedTimes,
    ...('time' in due &&
      outcome?.handled && { lastScheduleTime: toKubeTimestamp(due.time) }),
    conditions: outcome
      ? withCondition(status?.conditions ?? [], outcome.condition, observed)
      : status?.conditions?.filter(
          ({ reason }) => reason !== REQUESTER_REFUSED,
        ),
  };
}

async function writeStatus(
  { store }: ScheduleDependencies,
  schedule: AgentWorkloadSchedule,
  status: AgentWorkloadScheduleStatus,
): Promise<void> {
  if (canonicalJson(status) === canonicalJson(schedule.status ?? {})) return;
  await store.schedules.replaceStatus(schedule, status);
}

/** Asks the workload's reconciler to stop a run, as a stop through the API does. */
async function requestStop(
  { store, sealer, clock }: ScheduleDependencies,
  workload: AgentWorkload,
  schedule: string,
): Promise<void> {
  const seals = createWorkloadSeals(sealer, store.clusterUid, workload);
  const attempt = workload.status?.attempt ?? 1;
  const requests = seals.readRequests(workload.status);
  if (getStopIntent(workload, attempt, requests.stopRequest)) return;
  const stopRequest = seals.sealStopRequest({
    attempt,
    strategy: 'Stop',
    by: `the schedule ${schedule}`,
    at: clock.now().toISOString(),
  });
  await store.replaceStatus(workload, { ...workload.status, stopRequest });
}
