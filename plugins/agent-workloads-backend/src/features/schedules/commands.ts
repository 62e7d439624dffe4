import { randomUUID } from 'node:crypto';
import { ConflictError, InputError, NotAllowedError } from '@backstage/errors';
import {
  agentWorkloadSchedulePermission,
  ANNOTATIONS,
  validateScheduleName,
  type AgentWorkloadSchedule,
  type LaunchRequest,
  type RequestResult,
  type ScheduleChange,
  type ScheduleRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import { findTimingProblem } from './planSchedule';
import { isOutsideEnvironment } from '../../core/api/read/getAttemptMask';
import { keepHiddenValues } from '../../core/api/masking/maskParameters';
import type { WorkloadRef } from '../../core/api/permissions/resource';
import {
  computeLaunchId,
  generateWorkloadName,
} from '../../core/api/launch/buildLaunchSpec';
import type {
  CallContext,
  Person,
} from '../../core/api/callers/CallerResolver';
import {
  prepareLaunch,
  type PreparedLaunch,
} from '../../core/api/launch/prepareLaunch';
import { assertNoProblems } from '../../core/api/launch/validateRunStart';
import {
  completeSentSpec,
  listRepeatedSpecs,
} from '../../core/domain/workload/launch/listRepeatedSpecs';
import {
  computeScheduleDigest,
  sealSchedule,
  type SealedSchedule,
} from '../../core/domain/workload/seals/schedule';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import { retryOnConflict } from '../../core/runtime/retryOnConflict';
import type { ScheduleServices } from './services';
import { addAuthor, listAuthoredValues } from './authors';
import { checkRequester } from './checkRequester';
import {
  getScheduledTemplateName,
  summarizeWorkloadTemplate,
  toLiveSchedule,
} from './LiveSchedule';
import { followsPipeline, readScheduleDefaults } from './resolveScheduledSpec';
import {
  assertGenerationMatches,
  assertScheduleAllowed,
  assertUser,
  readSchedule,
  type StoredSchedule,
} from './access';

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

/** Makes a schedule follow its pipeline. The client's last default has no place in a workload's spec. */
function toDefaultsAnnotation({
  fallbackGateSeconds,
}: LaunchRequest): Record<string, string> {
  return {
    [ANNOTATIONS.pipelineDefaults]: JSON.stringify({ fallbackGateSeconds }),
  };
}

// Creates, changes and deletes schedules for people. Whoever creates or saves one becomes the requester of its
// workloads, and an author of its values.

/**
 * Rejects a workload that could not be launched now, with all reasons. The same person and key create only one
 * schedule.
 */
export async function createSchedule(
  context: CallContext<ScheduleServices>,
  { launch, timing }: ScheduleRequest,
  key: string = randomUUID(),
): Promise<StoredSchedule> {
  const { credentials, sealer, clock } = context;
  await assertMaySchedule(context, launch);
  const person = await assertUser(context);
  const { userEntityRef: by } = person;
  const { cluster, namespace, pipeline } = launch;
  const id = computeLaunchId({ by, cluster, namespace, key });
  const name =
    launch.name || generateWorkloadName(pipeline.name, id, MAX_NAME_LENGTH);
  const prepared = await prepareLaunch(
    context,
    { ...launch, name: generateDryRunName(name) },
    person,
    credentials,
  );
  const { store, workload, requestedSpec, problems, warnings } = prepared;
  assertValid(validateScheduleName(name));
  assertValid(findTimingProblem(timing));
  requireNamespace(store, namespace, 'read', {
    kinds: ['schedules'],
    mustBeCurrent: true,
  });
  const spec = { ...timing, workloadTemplate: { spec: requestedSpec } };
  const annotations = {
    [ANNOTATIONS.launchId]: id,
    ...toDefaultsAnnotation(launch),
  };
  const created = { metadata: { namespace, name, annotations }, spec };
  const sealed = sealSchedule(sealer, store.clusterUid, created, {
    by,
    at: clock.now().toISOString(),
    generation: 1,
    values: addAuthor(store, created, { by, earlier: [] }),
  });
  try {
    assertNoProblems(problems, "The run can't be launched");
    await store.createWorkload(workload, { dryRun: true });
    await assertMayBeRequester(context, by, { store, schedule: created });
    const schedule = await store.schedules.create(sealed);
    return { store, schedule, warnings };
  } catch (error) {
    const existing = await store.schedules.read({ namespace, name });
    if (
      existing &&
      hasCreated(context, store, existing, { id, by, timing, prepared })
    )
      return { store, schedule: existing, warnings };
    if (!existing || !hasErrorName(error, 'ConflictError')) throw error;
    throw new ConflictError(
      `The schedule ${name} already exists in the namespace ${namespace}. Choose another name`,
    );
  }
}

/** An earlier try may have created the schedule and lost the response. The seal proves the person. */
function hasCreated(
  context: CallContext<ScheduleServices>,
  store: ClusterStore,
  existing: AgentWorkloadSchedule,
  request: {
    id: string;
    by: string;
    timing: ScheduleRequest['timing'];
    prepared: PreparedLaunch;
  },
): boolean {
  const { name, annotations } = existing.metadata;
  if (annotations?.[ANNOTATIONS.launchId] !== request.id) return false;
  const stored = { ...existing, spec: existing.spec.workloadTemplate.spec };
  // Up to 0.4.0, a schedule was stored with its pipeline's defaults.
  const specs = followsPipeline(existing)
    ? [
        request.prepared.requestedSpec,
        completeSentSpec(request.prepared.sentSpec, stored.spec),
      ]
    : listRepeatedSpecs(request.prepared, stored);
  const isSame = specs.some(
    spec =>
      computeScheduleDigest({
        ...request.timing,
        workloadTemplate: { spec },
      }) === computeScheduleDigest(existing.spec),
  );
  const { requester } = toLiveSchedule(context.sealer, store, existing);
  if (isSame && requester?.by === request.by) return true;
  throw new ConflictError(
    `This Idempotency-Key has already created the schedule ${name}, which has other content now. Use a new key for another schedule`,
  );
}

/**
 * Sending a workload, or an active schedule as it is, saves it. Suspending, resuming or moving it keeps its requester and
 * its authors. A caller who may not launch can still suspend it.
 */
export async function updateSchedule(
  context: CallContext<ScheduleServices>,
  ref: WorkloadRef,
  { generation, timing, launch }: ScheduleChange,
): Promise<StoredSchedule> {
  const { sealer, clock } = context;
  const person = await assertUser(context);
  const { userEntityRef: by } = person;
  return retryOnConflict(MAX_CONFLICT_ATTEMPTS, async () => {
    const { store, schedule } = await readSchedule(context, ref);
    // Resuming counts as a launch. A changed workload gets its own checks.
    await assertScheduleAllowed(
      context,
      { store, schedule },
      timing.suspend || launch ? ['change'] : ['change', 'launch'],
    );
    assertValid(findTimingProblem(timing));
    assertGenerationMatches(schedule, generation);
    const { workloadTemplate, annotations, warnings }: WorkloadChange = launch
      ? await prepareWorkloadChange(context, schedule, ref, launch, person)
      : { workloadTemplate: schedule.spec.workloadTemplate };
    const spec = { ...timing, workloadTemplate };
    const isSame =
      computeScheduleDigest(spec) === computeScheduleDigest(schedule.spec);
    const metadata = {
      ...schedule.metadata,
      annotations: { ...schedule.metadata.annotations, ...annotations },
    };
    const next = { ...schedule, metadata, spec };
    const live = toLiveSchedule(sealer, store, schedule);
    const isSaved = launch !== undefined || (isSame && !timing.suspend);
    if (isSaved)
      await assertMayBeRequester(context, by, { store, schedule: next });
    const earlier = listAuthoredValues(live);
    const requester = isSaved
      ? { by, values: addAuthor(store, next, { by, earlier }) }
      : live.requester && { ...live.requester, values: earlier };
    const changed = requester
      ? sealSchedule(sealer, store.clusterUid, next, {
          ...requester,
          at: clock.now().toISOString(),
          // The API server increments the generation if and only if the spec changes.
          generation: (metadata.generation ?? 1) + (isSame ? 0 : 1),
        })
      : next;
    return async () => ({
      store,
      schedule: await store.schedules.replace(changed),
      warnings,
    });
  });
}

/** A token can have a user or a group that the catalog lacks. Such a schedule would never launch. */
async function assertMayBeRequester(
  context: CallContext<ScheduleServices>,
  by: string,
  { store, schedule }: { store: ClusterStore; schedule: SealedSchedule },
): Promise<void> {
  const scope = {
    cluster: store.name,
    namespace: schedule.metadata.namespace,
    template: getScheduledTemplateName(schedule),
  };
  // The check is repeated at each launch, so an unavailable catalog need not prevent saving.
  const problem = await checkRequester(context, by, scope, {
    fresh: true,
  }).catch(() => undefined);
  if (problem)
    throw new NotAllowedError(
      `The schedule would never launch for ${by}, because only the catalog can tell at a scheduled time whether you may. ${problem.reason}. Add your user and its groups to the catalog, or ask a launcher to save it`,
    );
}

export async function deleteSchedule(
  context: CallContext<ScheduleServices>,
  ref: WorkloadRef,
  uid: string,
): Promise<RequestResult> {
  await assertUser(context);
  const { store, schedule } = await readSchedule(context, ref);
  await assertScheduleAllowed(context, { store, schedule }, ['delete']);
  if (schedule.metadata.uid !== uid)
    return {
      changed: false,
      message: `The schedule was already deleted. Another one has the name ${ref.name} now, and it was not deleted`,
    };
  await store.schedules.delete(ref, uid);
  const message = 'The schedule is deleted. Its runs stay';
  return { changed: true, message };
}

interface WorkloadChange {
  workloadTemplate: AgentWorkloadSchedule['spec']['workloadTemplate'];
  annotations?: Record<string, string>;
  warnings?: string[];
}

/**
 * Rejects a workload that could not be launched now. Preserves fields that a schedule can have but a launch cannot.
 */
async function prepareWorkloadChange(
  context: CallContext<ScheduleServices>,
  schedule: AgentWorkloadSchedule,
  ref: WorkloadRef,
  launch: LaunchRequest,
  person: Person,
): Promise<WorkloadChange> {
  const { credentials } = context;
  if (launch.cluster !== ref.cluster || launch.namespace !== ref.namespace)
    throw new InputError(
      `A schedule launches runs only where it is: in the namespace ${ref.namespace} of the cluster ${ref.cluster}. Create another schedule for other places`,
    );
  await assertMaySchedule(context, launch);
  const { store, workload, requestedSpec, problems, warnings } =
    await prepareLaunch(
      context,
      {
        ...withHiddenValues(context, schedule, launch),
        name: generateDryRunName(ref.name),
      },
      person,
      credentials,
    );
  assertNoProblems(problems, "The run can't be launched");
  const { resources } = schedule.spec.workloadTemplate.spec;
  const spec = { ...workload.spec, ...(resources && { resources }) };
  await store.createWorkload({ ...workload, spec }, { dryRun: true });
  const isFromBackstage =
    schedule.metadata.annotations?.[ANNOTATIONS.launchId] !== undefined;
  // GitOps would restore its own spec and leave the annotation, so its schedules get a copy of today's defaults.
  if (!isFromBackstage && !followsPipeline(schedule))
    return { workloadTemplate: { spec }, warnings };
  return {
    workloadTemplate: {
      spec: { ...requestedSpec, ...(resources && { resources }) },
    },
    annotations: toDefaultsAnnotation({
      ...readScheduleDefaults(schedule),
      ...launch,
    }),
    warnings,
  };
}

/** A value stays with its pipeline, because another one might show it to a caller who may not see it. */
function withHiddenValues(
  { clusters }: CallContext<ScheduleServices>,
  schedule: AgentWorkloadSchedule,
  launch: LaunchRequest,
): LaunchRequest {
  const { cluster, namespace, pipeline, parameters } = launch;
  const stored = summarizeWorkloadTemplate(schedule);
  const isSamePipeline =
    pipeline.name === stored.pipeline &&
    (pipeline.kind === 'ClusterWorkflowTemplate') === stored.isClusterWide;
  if (
    !parameters ||
    !isSamePipeline ||
    !isOutsideEnvironment(clusters.get(cluster), namespace)
  )
    return launch;
  const { orchestration } = schedule.spec.workloadTemplate.spec;
  return {
    ...launch,
    parameters: keepHiddenValues(parameters, orchestration.parameters),
  };
}

function assertMaySchedule(
  { namespacePermissions, credentials }: CallContext<ScheduleServices>,
  { cluster, namespace, pipeline }: LaunchRequest,
): Promise<void> {
  return namespacePermissions.assertAllowed(
    credentials,
    agentWorkloadSchedulePermission,
    [{ cluster, namespace, template: pipeline }],
    `schedule ${pipeline.name}`,
  );
}

function assertValid(problem: string | undefined): void {
  if (problem) throw new InputError(problem);
}
