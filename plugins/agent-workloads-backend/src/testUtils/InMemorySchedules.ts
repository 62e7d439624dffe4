import {
  API_VERSION,
  type AgentWorkloadSchedule,
  type AgentWorkloadScheduleStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, NotFoundError } from '@backstage/errors';
import { computeScheduleDigest } from '../core/domain/workload/seals/schedule';
import type {
  NewSchedule,
  ObjectRef,
  ScheduleStore,
} from '../core/kube/ClusterStore';
import { InMemoryCache } from './InMemoryCache';

/** Schedules in memory with versions, generations and conflicts like the API server's. */
export class InMemorySchedules implements ScheduleStore {
  readonly cache = new InMemoryCache<AgentWorkloadSchedule>();
  readonly #stored = new Map<string, AgentWorkloadSchedule>();
  readonly #now: () => Date;
  readonly #write: (name: string) => void;
  #version = 0;

  constructor(options: { now: () => Date; write: (name: string) => void }) {
    this.#now = options.now;
    this.#write = options.write;
  }

  /** Stores a schedule as another client would, with the next generation if its spec differs. */
  put(schedule: AgentWorkloadSchedule): AgentWorkloadSchedule {
    const before = this.#stored.get(keyOf(schedule.metadata));
    const changed =
      before &&
      computeScheduleDigest(before.spec) !==
        computeScheduleDigest(schedule.spec);
    const generation = before
      ? (before.metadata.generation ?? 1) + Number(changed)
      : (schedule.metadata.generation ?? 1);
    this.#version += 1;
    const stored = structuredClone({
      ...schedule,
      metadata: {
        ...schedule.metadata,
        generation,
        resourceVersion: String(this.#version),
      },
    });
    this.#stored.set(keyOf(stored.metadata), stored);
    this.cache.receive(stored, false);
    return stored;
  }

  async read(ref: ObjectRef): Promise<AgentWorkloadSchedule | undefined> {
    return this.#stored.get(keyOf(ref));
  }

  async create({
    metadata,
    spec,
  }: NewSchedule): Promise<AgentWorkloadSchedule> {
    if (this.#stored.has(keyOf(metadata)))
      throw new ConflictError(`${metadata.name} exists already`);
    this.#write('createSchedule');
    return this.put({
      apiVersion: API_VERSION,
      kind: 'AgentWorkloadSchedule',
      metadata: {
        ...metadata,
        uid: `schedule-uid-${this.#version}`,
        resourceVersion: '',
        creationTimestamp: this.#now().toISOString(),
      },
      spec,
    });
  }

  async replace(
    changed: AgentWorkloadSchedule,
  ): Promise<AgentWorkloadSchedule> {
    const { status } = this.#current(changed);
    this.#write('replaceSchedule');
    return this.put({ ...changed, status });
  }

  async replaceStatus(
    seen: AgentWorkloadSchedule,
    status: AgentWorkloadScheduleStatus,
  ): Promise<AgentWorkloadSchedule> {
    const current = this.#current(seen);
    this.#write('replaceScheduleStatus');
    return this.put({ ...current, status });
  }

  async delete(ref: ObjectRef, uid: string): Promise<void> {
    const current = this.#stored.get(keyOf(ref));
    if (current?.metadata.uid !== uid) return;
    this.#write('deleteSchedule');
    this.#stored.delete(keyOf(ref));
    this.cache.receive(current, true);
  }

  #current({ metadata }: AgentWorkloadSchedule): AgentWorkloadSchedule {
    const current = this.#stored.get(keyOf(metadata));
    if (current?.metadata.uid !== metadata.uid)
      throw new NotFoundError(`No schedule ${metadata.name}`);
    if (current.metadata.resourceVersion !== metadata.resourceVersion)
      throw new ConflictError(`Schedule ${metadata.name} was changed`);
    return current;
  }
}

function keyOf({ namespace, name }: ObjectRef) {
  return `${namespace}/${name}`;
}
