import { ConflictError } from '@backstage/errors';
import {
  ANNOTATIONS,
  LABELS,
  type AgentWorkload,
  type ScheduleChange,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import { isRunning } from './planSchedule';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import { computeLaunchId } from '../../core/api/launch/buildLaunchSpec';
import type { LaunchedWorkload } from '../../core/api/launch/launchWorkload';
import {
  getNextMinute,
  getScheduledTime,
  getScheduledWorkloadName,
} from '../../core/domain/workload/launch/scheduledNames';
import { listByLabel } from '../../core/kube/listByLabel';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { ScheduleServices } from './services';
import { createScheduledWorkload } from './launchScheduled';
import {
  assertGenerationMatches,
  assertScheduleAllowed,
  assertUser,
  readSchedule,
  type StoredSchedule,
} from './access';

/**
 * Launches a schedule's workload outside its scheduled times.
 * Idempotent per person and key. The caller becomes the requester of this run. A schedule has at most one run per
 * minute, so any other call in that minute gets a conflict.
 */
export async function runSchedule(
  context: CallContext<ScheduleServices>,
  ref: WorkloadRef,
  { generation }: Pick<ScheduleChange, 'generation'>,
  key?: string,
): Promise<LaunchedWorkload> {
  const { credentials, clock, launchKeys } = context;
  const person = await assertUser(context);
  const stored = await readSchedule(context, ref);
  await assertScheduleAllowed(context, stored, ['run', 'launch']);
  const { store, schedule } = stored;
  const { cluster, namespace } = ref;
  const by = person.userEntityRef;
  const now = clock.now();
  const name = getScheduledWorkloadName(ref.name, now);
  // The key is optional. Without one, a retry is the same person's call for the same schedule in the same minute.
  const { uid, generation: version } = schedule.metadata;
  const call = key ?? `${uid} ${version} ${name}`;
  const id = computeLaunchId({ by, cluster, namespace, key: call });
  const runs = listScheduleRuns(stored);
  const isRepeated = ({ metadata }: AgentWorkload) =>
    metadata.annotations?.[ANNOTATIONS.launchId] === id;
  if (key) {
    const earlier = runs.find(isRepeated);
    if (earlier) return { store, workload: earlier, person };
    const removed = (
      await launchKeys.listByLaunchId(store.clusterUid, { namespace, id })
    ).find(workload => getScheduledTime(ref.name, workload) !== undefined);
    if (removed) return { store, workload: removed, person, isRemoved: true };
  }
  assertGenerationMatches(schedule, generation);
  assertConcurrencyAllowed(schedule.spec.concurrencyPolicy, runs);
  const annotations = { [ANNOTATIONS.launchId]: id };
  try {
    const ports = { ...context, store };
    const run = { name, by, annotations, credentials };
    const launched = await createScheduledWorkload(ports, schedule, run);
    return { ...launched, store, person };
  } catch (error) {
    const existing = hasErrorName(error, 'ConflictError')
      ? await store.readWorkload({ namespace, name })
      : undefined;
    if (!existing || getScheduledTime(ref.name, existing) === undefined)
      throw error;
    // Another replica may have launched it for the same click, and the cache does not have it yet.
    if (key && isRepeated(existing))
      return { store, workload: existing, person };
    // In an environment that is being removed, waiting does not help.
    requireNamespace(store, namespace, 'launch');
    const duplicate = describeDuplicate(name, now);
    if (isRepeated(existing) && isRunning(existing))
      return { store, workload: existing, person, warnings: [duplicate] };
    throw new ConflictError(duplicate);
  }
}

function listScheduleRuns({
  store,
  schedule,
}: StoredSchedule): AgentWorkload[] {
  const { namespace, name } = schedule.metadata;
  return listByLabel(store.workloads, {
    namespace,
    label: LABELS.schedule,
    value: name,
  }).filter(workload => getScheduledTime(name, workload) !== undefined);
}

function describeDuplicate(run: string, now: Date): string {
  const wait = getNextMinute(now).getTime() - now.getTime();
  return `Nothing was launched, because a schedule of this name has already launched ${run} in this minute. Try again in ${Math.ceil(wait / 1000)} s`;
}

function assertConcurrencyAllowed(
  policy: string | undefined,
  runs: readonly AgentWorkload[],
): void {
  const running = runs.find(isRunning);
  if (running && policy !== undefined && policy !== 'Allow')
    throw new ConflictError(
      `The run ${running.metadata.name} has not ended, and this schedule has one run at a time. Wait for its end, or stop it first`,
    );
}
