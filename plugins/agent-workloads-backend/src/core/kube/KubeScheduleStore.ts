import type {
  AgentWorkloadSchedule,
  AgentWorkloadScheduleStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { NewSchedule, ObjectCache, ObjectRef } from './storedObjects';
import type { KubeApi } from './KubeApi';
import { KINDS } from './kinds';

/** The schedules of one cluster. Errors are those of `KubeClusterStore`. */
export type ScheduleStore = Pick<KubeScheduleStore, keyof KubeScheduleStore>;

/** Reads schedules from a watch, and writes them to the API server. */
export class KubeScheduleStore {
  readonly #api: KubeApi;

  constructor(
    readonly cache: ObjectCache<AgentWorkloadSchedule>,
    api: KubeApi,
  ) {
    this.#api = api;
  }

  /** A live read. */
  read(ref: ObjectRef): Promise<AgentWorkloadSchedule | undefined> {
    return this.#api.read(KINDS.schedules, ref);
  }

  create(schedule: NewSchedule): Promise<AgentWorkloadSchedule> {
    return this.#api.create(KINDS.schedules, schedule);
  }

  /** Replaces everything but the status if the resourceVersion is still that of `changed`. */
  replace(changed: AgentWorkloadSchedule): Promise<AgentWorkloadSchedule> {
    return this.#api.replace(KINDS.schedules, changed);
  }

  /** Replaces the status if the resourceVersion is still that of `observed`. */
  replaceStatus(
    observed: AgentWorkloadSchedule,
    status: AgentWorkloadScheduleStatus,
  ): Promise<AgentWorkloadSchedule> {
    return this.#api.replace(
      KINDS.schedules,
      { ...observed, status },
      'status',
    );
  }

  delete(ref: ObjectRef, uid: string): Promise<void> {
    return this.#api.remove(KINDS.schedules, ref, uid);
  }
}
