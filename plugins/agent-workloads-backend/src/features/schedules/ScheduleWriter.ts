import { randomUUID } from 'node:crypto';
import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ConflictError,
  InputError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  agentWorkloadCreatePermission,
  agentWorkloadSchedulePermission,
  ANNOTATIONS,
  validateScheduleName,
  type AgentWorkloadSchedule,
  type LaunchRequest,
  type RequestResult,
  type ScheduleChange,
  type ScheduleRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findTimingProblem } from './planSchedule';
import {
  assertNoProblems,
  computeLaunchId,
  computeScheduleDigest,
  generateWorkloadName,
  prepareLaunch,
  sealScheduleRequester,
  type CallOptions,
  type ClusterStore,
  type Person,
  type WorkloadRef,
} from '../../core';
import { USER_REQUIRED_MESSAGE } from './getScheduleDenials';
import {
  assertGenerationMatches,
  readSchedule,
  type ScheduleOptions,
  type StoredSchedule,
} from './readSchedule';
import { toLiveSchedule } from './LiveSchedule';

/** The controller writes the status of a schedule rarely. More conflicts in a row have another cause. */
const MAX_CONFLICT_ATTEMPTS = 4;
const MAX_NAME_LENGTH = 43;

/**
 * A name for a dry-run workload. It is as long as a run's name but never collides with one, because its suffix has a
 * letter.
 */
function generateDryRunName(schedule: string): string {
  return `${schedule}-x${randomUUID().slice(0, 7)}`;
}

/**
 * Creates, changes and deletes schedules for people. Whoever creates or changes one becomes the requester of its
 * workloads.
 */
export class ScheduleWriter {
  readonly #options: ScheduleOptions;

  constructor(options: ScheduleOptions) {
    this.#options = options;
  }

  /**
   * Rejects a workload that could not be launched now, with all reasons. The same person and key create only one
   * schedule.
   */
  async create(
    { launch, timing }: ScheduleRequest,
    { credentials }: CallOptions,
    key: string = randomUUID(),
  ): Promise<StoredSchedule> {
    const { sealer, clock } = this.#options;
    await this.#assertMaySchedule(credentials, launch);
    const person = await this.#assertPerson(credentials);
    const { userEntityRef: by } = person;
    const { cluster, namespace, pipeline } = launch;
    const id = computeLaunchId({ by, cluster, namespace, key });
    const name =
      launch.name || generateWorkloadName(pipeline.name, id, MAX_NAME_LENGTH);
    const now = clock.now();
    const { store, workload, problems } = await prepareLaunch(
      this.#options,
      { ...launch, name: generateDryRunName(name) },
      person,
      credentials,
    );
    assertValid(validateScheduleName(name));
    assertValid(findTimingProblem(timing));
    const problem = store.schedules.cache.getNamespaceProblem(namespace);
    if (problem) throw new ServiceUnavailableError(problem);
    const spec = { ...timing, workloadTemplate: { spec: workload.spec } };
    const requestedBy = sealScheduleRequester(sealer, {
      clusterUid: store.clusterUid,
      namespace,
      name,
      uid: '',
      generation: 1,
      spec,
      by,
      at: now.toISOString(),
    });
    const annotations = {
      [ANNOTATIONS.requestedBy]: requestedBy,
      [ANNOTATIONS.launchId]: id,
    };
    try {
      assertNoProblems(problems, "The workload can't be launched");
      await store.createWorkload(workload, { dryRun: true });
      const metadata = { namespace, name, annotations };
      const schedule = await store.schedules.create({ metadata, spec });
      return { store, schedule };
    } catch (error) {
      const existing = await store.schedules.read({ namespace, name });
      if (existing && this.#hasCreated(store, existing, { id, by, spec }))
        return { store, schedule: existing };
      if (!existing || !ConflictError.is(error)) throw error;
      throw new ConflictError(
        `The schedule ${name} already exists in the namespace ${namespace}. Choose another name`,
      );
    }
  }

  /** An earlier try may have created the schedule and lost the response. The seal proves the person and the content. */
  #hasCreated(
    store: ClusterStore,
    existing: AgentWorkloadSchedule,
    request: { id: string; by: string; spec: AgentWorkloadSchedule['spec'] },
  ): boolean {
    const { name, annotations } = existing.metadata;
    if (annotations?.[ANNOTATIONS.launchId] !== request.id) return false;
    const same = { ...existing, spec: request.spec };
    const { requester } = toLiveSchedule(this.#options.sealer, store, same);
    if (requester?.by === request.by) return true;
    throw new ConflictError(
      `This Idempotency-Key has already created the schedule ${name}, which has other content now. Use a new key for another schedule`,
    );
  }

  /**
   * A caller without permission to launch can still suspend a schedule: it launches nothing until someone else changes
   * it.
   */
  async update(
    ref: WorkloadRef,
    { generation, timing, launch }: ScheduleChange,
    { credentials }: CallOptions,
  ): Promise<StoredSchedule> {
    const person = await this.#assertPerson(credentials);
    for (let tries = 1; ; tries += 1) {
      const { store, schedule } = await readSchedule(
        this.#options,
        ref,
        credentials,
      );
      await this.#assertMaySchedule(credentials, ref);
      if (!timing.suspend)
        await this.#options.namespacePermissions.assertAllowed(
          credentials,
          agentWorkloadCreatePermission,
          [ref],
        );
      assertValid(findTimingProblem(timing));
      assertGenerationMatches(schedule, generation);
      const workloadTemplate = launch
        ? await this.#buildWorkloadTemplate(
            { ref, schedule, launch },
            person,
            credentials,
          )
        : schedule.spec.workloadTemplate;
      const spec = { ...timing, workloadTemplate };
      const by = person.userEntityRef;
      const changed = this.#withSpec({ store, schedule }, spec, by);
      try {
        return { store, schedule: await store.schedules.replace(changed) };
      } catch (error) {
        if (!ConflictError.is(error) || tries === MAX_CONFLICT_ATTEMPTS)
          throw error;
      }
    }
  }

  async delete(
    ref: WorkloadRef,
    uid: string,
    { credentials }: CallOptions,
  ): Promise<RequestResult> {
    await this.#assertPerson(credentials);
    const { store, schedule } = await readSchedule(
      this.#options,
      ref,
      credentials,
    );
    await this.#assertMaySchedule(credentials, ref);
    if (schedule.metadata.uid !== uid)
      return {
        changed: false,
        message: `The schedule was already deleted. Another one has the name ${ref.name} now, and it was not deleted`,
      };
    await store.schedules.delete(ref, uid);
    const message = 'The schedule is deleted. Its workloads stay';
    return { changed: true, message };
  }

  /**
   * Rejects a workload that could not be launched now. Preserves fields that a schedule can have but a launch cannot.
   */
  async #buildWorkloadTemplate(
    request: {
      ref: WorkloadRef;
      schedule: AgentWorkloadSchedule;
      launch: LaunchRequest;
    },
    person: Person,
    credentials: BackstageCredentials,
  ): Promise<AgentWorkloadSchedule['spec']['workloadTemplate']> {
    const { ref, schedule, launch } = request;
    if (launch.cluster !== ref.cluster || launch.namespace !== ref.namespace)
      throw new InputError(
        `A schedule launches workloads only where it is: in the namespace ${ref.namespace} of the cluster ${ref.cluster}. Create another schedule for other places`,
      );
    const { store, workload, problems } = await prepareLaunch(
      this.#options,
      { ...launch, name: generateDryRunName(ref.name) },
      person,
      credentials,
    );
    assertNoProblems(problems, "The workload can't be launched");
    const { resources } = schedule.spec.workloadTemplate.spec;
    const spec = { ...workload.spec, ...(resources && { resources }) };
    await store.createWorkload({ ...workload, spec }, { dryRun: true });
    return { spec };
  }

  /** The API server increments the generation if and only if the spec changes. */
  #withSpec(
    { store, schedule }: StoredSchedule,
    spec: AgentWorkloadSchedule['spec'],
    by: string,
  ): AgentWorkloadSchedule {
    const { sealer, clock } = this.#options;
    const { metadata } = schedule;
    const isSame =
      computeScheduleDigest(spec) === computeScheduleDigest(schedule.spec);
    const requestedBy = sealScheduleRequester(sealer, {
      ...metadata,
      clusterUid: store.clusterUid,
      generation: (metadata.generation ?? 1) + (isSame ? 0 : 1),
      spec,
      by,
      at: clock.now().toISOString(),
    });
    const annotations = {
      ...metadata.annotations,
      [ANNOTATIONS.requestedBy]: requestedBy,
    };
    return { ...schedule, metadata: { ...metadata, annotations }, spec };
  }

  async #assertMaySchedule(
    credentials: BackstageCredentials,
    ref: { cluster: string; namespace: string },
  ): Promise<void> {
    await this.#options.namespacePermissions.assertAllowed(
      credentials,
      agentWorkloadSchedulePermission,
      [ref],
    );
  }

  #assertPerson(credentials: BackstageCredentials): Promise<Person> {
    const { callers } = this.#options;
    return callers.assertPerson(credentials, USER_REQUIRED_MESSAGE);
  }
}

function assertValid(problem: string | undefined): void {
  if (problem) throw new InputError(problem);
}
