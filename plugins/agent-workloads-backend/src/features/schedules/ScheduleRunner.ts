import { randomUUID } from 'node:crypto';
import { ConflictError } from '@backstage/errors';
import {
  ANNOTATIONS,
  LABELS,
  agentWorkloadCreatePermission,
  type AgentWorkload,
  type ScheduleChange,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Clock } from '../../core/runtime/Clock';
import { isRunning } from './due';
import {
  nextMinute,
  timeOf,
  workloadName,
} from '../../core/domain/schedule/scheduledNames';
import { toSeconds } from '../../core/domain/time';
import type { Sealer } from '../../core/domain/seals/Sealer';
import { withLabel } from '../../core/kube/withLabel';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import type { WorkloadPermissions } from '../../core/api/permissions/WorkloadPermissions';
import type { CallOptions } from '../../core/api/workloads/Callers';
import type { Launched } from '../../core/api/workloads/Launcher';
import { launchIdOf } from '../../core/api/workloads/launchSpec';
import {
  assertStays,
  type LaunchOptions,
} from '../../core/api/workloads/prepareLaunch';
import { launchOnce } from './launchScheduled';
import { assertSeen, readSchedule, type StoredSchedule } from './readSchedule';
import { ONLY_PEOPLE } from './refusals';

interface Options extends LaunchOptions {
  permissions: Pick<WorkloadPermissions, 'ask'>;
  sealer: Sealer;
  clock: Clock;
}

/** Launches the workload of a schedule when a person asks for it, beside its times. */
export class ScheduleRunner {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * The same person and key launch only once. Whoever asks becomes the requester of this run. A schedule has one run
   * a minute, so a second call in that minute gets the same run, or a conflict if it has ended.
   */
  async run(
    ref: WorkloadRef,
    { generation }: Pick<ScheduleChange, 'generation'>,
    { credentials }: CallOptions,
    key: string = randomUUID(),
  ): Promise<Launched> {
    const { callers, namespacePermissions, clock } = this.#options;
    const person = await callers.assertPerson(credentials, ONLY_PEOPLE);
    const stored = await readSchedule(this.#options, ref, credentials);
    await namespacePermissions.assertAllowed(
      credentials,
      agentWorkloadCreatePermission,
      [ref],
    );
    const { store, schedule } = stored;
    const { cluster, namespace } = ref;
    const by = person.userEntityRef;
    const id = launchIdOf({ by, cluster, namespace, key });
    const runs = runsOf(stored);
    const isRepeated = ({ metadata }: AgentWorkload) =>
      metadata.annotations?.[ANNOTATIONS.launchId] === id;
    const earlier = runs.find(isRepeated);
    if (earlier) return { store, workload: earlier, person };
    assertSeen(schedule, generation);
    assertFree(schedule.spec.concurrencyPolicy, runs);
    const now = clock.now();
    const name = workloadName(ref.name, now);
    const annotations = { [ANNOTATIONS.launchId]: id };
    try {
      const ports = { ...this.#options, store };
      const run = { name, by, annotations };
      const workload = await launchOnce(ports, schedule, run);
      return { store, workload, person };
    } catch (error) {
      const existing = ConflictError.is(error)
        ? await store.readWorkload({ namespace, name })
        : undefined;
      if (!existing || timeOf(ref.name, existing) === undefined) throw error;
      // Another replica may have launched it for the same click, and the cache does not have it yet.
      if (isRepeated(existing)) return { store, workload: existing, person };
      // In an environment that is being removed, waiting does not help.
      assertStays(store, namespace);
      // The key is optional, so this can be a client's retry.
      if (isRunning(existing)) return { store, workload: existing, person };
      throw minuteTaken(name, now);
    }
  }
}

function runsOf({ store, schedule }: StoredSchedule): AgentWorkload[] {
  const { namespace, name } = schedule.metadata;
  return withLabel(store.workloads, {
    namespace,
    label: LABELS.schedule,
    value: name,
  }).filter(workload => timeOf(name, workload) !== undefined);
}

function minuteTaken(run: string, now: Date): ConflictError {
  const next = nextMinute(now);
  const seconds = Math.ceil((next.getTime() - now.getTime()) / 1000);
  const when = `in ${seconds} s, from ${toSeconds(next)} on`;
  return new ConflictError(
    `The schedule has already launched a run in this minute: ${run}. Another one can start ${when}`,
  );
}

function assertFree(
  policy: string | undefined,
  runs: readonly AgentWorkload[],
): void {
  const running = runs.find(isRunning);
  if (running && policy !== undefined && policy !== 'Allow')
    throw new ConflictError(
      `The run ${running.metadata.name} has not ended, and this schedule has one run at a time. Wait for its end, or stop it first`,
    );
}
