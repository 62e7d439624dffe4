import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import { ConflictError, ServiceUnavailableError } from '@backstage/errors';
import {
  agentWorkloadReadPermission,
  type AgentWorkloadSchedule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getClusterOrThrow,
  type Clock,
  type ClusterStore,
  type LaunchOptions,
  type Sealer,
  type StopRegistry,
  type WorkloadPermissions,
  type WorkloadRef,
} from '../../core';
import { scheduleNotFoundError, toLiveSchedule } from './LiveSchedule';

export interface ScheduleOptions extends LaunchOptions {
  permissions: Pick<WorkloadPermissions, 'authorize'>;
  stops: StopRegistry;
  sealer: Sealer;
  clock: Clock;
}

/** A schedule as the cluster has it now. */
export interface StoredSchedule {
  store: ClusterStore;
  schedule: AgentWorkloadSchedule;
}

/** Reads live, not from the cache: people must act on the version that was checked. */
export async function readSchedule(
  { clusters, permissions, sealer }: ScheduleOptions,
  ref: WorkloadRef,
  credentials: BackstageCredentials,
): Promise<StoredSchedule> {
  const store = getClusterOrThrow(clusters, ref.cluster);
  if (store.writeProblem) throw new ServiceUnavailableError(store.writeProblem);
  const schedule = store.watches(ref.namespace)
    ? await store.schedules.read(ref)
    : undefined;
  if (!schedule) throw scheduleNotFoundError(ref);
  const { resource } = toLiveSchedule(sealer, store, schedule);
  const { readable } = await permissions.authorize(credentials, {
    readable: agentWorkloadReadPermission,
  });
  if (!readable.includes(resource)) throw scheduleNotFoundError(ref);
  return { store, schedule };
}

/** People are accountable for what a schedule launches, so they must have seen its current version. */
export function assertGenerationMatches(
  { metadata }: AgentWorkloadSchedule,
  generation: number,
): void {
  if (metadata.generation !== generation)
    throw new ConflictError(
      'The schedule has changed since you loaded it. Reload the page and review what it launches',
    );
}
