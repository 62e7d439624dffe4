import { randomUUID } from 'node:crypto';
import { ConflictError, NotAllowedError } from '@backstage/errors';
import {
  ANNOTATIONS,
  API_VERSION,
  KIND,
  LABELS,
  writeYaml,
  type AgentWorkload,
  type LaunchPreview,
  type WorkloadLaunch,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { verifyLaunchRequester } from '../../domain/workload/seals/launch';
import { computeDigest } from '../../domain/digest';
import { listLaunchers } from '../../domain/pipeline/connected/launchers';
import { areSpecsEquivalent } from '../../domain/workload/spec';
import { listRepeatedSpecs } from '../../domain/workload/launch/listRepeatedSpecs';
import { getConnection } from '../../kube/namespaces/getConnection';
import { findEnvironment, findWorkloadTemplate } from '../../kube/templates';
import type { ClusterStore } from '../../kube/ClusterStore';
import { hasErrorName } from '../../runtime/hasErrorName';
import type { CallContext, Person } from '../callers/CallerResolver';
import { assertNoProblems } from './validateRunStart';
import { createWorkload } from './createWorkload';
import { generateWorkloadName, computeLaunchId } from './buildLaunchSpec';
import { prepareLaunch, type PreparedLaunch } from './prepareLaunch';
import { NotAdmittedError } from '../../admission/admission';
import type { LaunchServices } from './services';
import { listQuorumApprovers } from '../../domain/gate/requirements';

interface Launch extends PreparedLaunch {
  id: string;
  person?: Person;
  /** The subject of a service that calls with its own token. */
  service?: string;
  /** The caller chose the name, and may rely on a conflict to launch only once. */
  needsUnusedName: boolean;
}

/** What earlier launches have left under a launch's name. */
interface EarlierLaunch {
  /** The workload that the same key has launched. */
  repeated?: Pick<LaunchedWorkload, 'workload' | 'isRemoved'>;
  /** Set if another workload has the name. */
  conflict?: ConflictError;
}

/** A workload that was just launched, and by whom. */
export interface LaunchedWorkload {
  store: ClusterStore;
  workload: AgentWorkload;
  /** Absent if a service among the template's launchers did. */
  person?: Person;
  warnings?: string[];
  /** An earlier call has launched it, and the cleanup has removed it since. */
  isRemoved?: boolean;
}

/**
 * Takes the requester from the credentials and seals it. Rejects a workload that can't run, listing all reasons.
 * Idempotent for the same user and key.
 */
export async function launchWorkload(
  context: CallContext<LaunchServices>,
  request: WorkloadLaunch,
  key?: string,
  labels?: Record<string, string>,
): Promise<LaunchedWorkload> {
  const launch = await prepare(context, request, key);
  if (labels) launch.workload.metadata.labels = labels;
  // A batch runs a removed target again under the same name.
  if (labels?.[LABELS.batch]) launch.needsUnusedName = false;
  const launched = await createIdempotently(context, launch, { dryRun: false });
  const { store, person, warnings } = launch;
  return { ...launched, store, person, warnings };
}

/** Runs the same checks and a dry run on the API server. Creates nothing. */
export async function previewLaunch(
  context: CallContext<LaunchServices>,
  request: WorkloadLaunch,
  key?: string,
): Promise<LaunchPreview> {
  const launch = await prepare(context, request, key);
  const [dryRunProblems, missingPrerequisites] = await Promise.all([
    tryDryRun(context, launch),
    findMissingPrerequisites(context, launch),
  ]);
  const { namespace, name } = launch.workload.metadata;
  return {
    name,
    manifest: writeYaml({
      apiVersion: API_VERSION,
      kind: KIND,
      metadata: { name, namespace },
      spec: launch.workload.spec,
    }),
    terms: launch.terms,
    ...(launch.startGate && {
      startGate: {
        ...launch.startGate,
        approvers: listQuorumApprovers(launch.startGate),
      },
    }),
    problems: [
      ...launch.problems.map(({ field, message }) => ({ field, message })),
      ...dryRunProblems,
    ],
    warnings: [...launch.warnings, ...missingPrerequisites],
  };
}

async function prepare(
  context: CallContext<LaunchServices>,
  request: WorkloadLaunch,
  key: string = randomUUID(),
): Promise<Launch> {
  const { auth, callers, clusters, credentials } = context;
  const { cluster, namespace, pipeline } = request;
  const person = await callers.resolvePerson(credentials, true);
  const service = auth.isPrincipal(credentials, 'service')
    ? credentials.principal.subject
    : undefined;
  const store = clusters.get(cluster);
  const connection = store && getConnection(store, namespace);
  // If the template has launchers, the check of those decides about a service.
  if (!person && listLaunchers(connection, pipeline).length === 0)
    throw new NotAllowedError(
      "Only users, or services acting for a user, can launch runs here. Apply the resource to the cluster instead. In a connected namespace, an administrator can also list the service in the template's launchers",
    );
  const by = person?.userEntityRef ?? `service ${service ?? ''}`;
  const id = computeLaunchId({ by, cluster, namespace, key });
  const name = request.name || generateWorkloadName(pipeline.name, id);
  const named = { ...request, name };
  const launch = await prepareLaunch(context, named, person, credentials);
  return {
    ...launch,
    id,
    person,
    service,
    needsUnusedName: Boolean(request.name),
  };
}

/** Looks for the workload first, because the API server would accept the name of a removed one. */
async function createIdempotently(
  services: LaunchServices,
  launch: Launch,
  { dryRun }: { dryRun: boolean },
): Promise<Pick<LaunchedWorkload, 'workload' | 'isRemoved'>> {
  const earlier = await findEarlierLaunch(services, launch);
  if (earlier.repeated) return earlier.repeated;
  if (!dryRun) assertNoProblems(launch.problems, "The run can't be launched");
  if (earlier.conflict) throw earlier.conflict;
  try {
    return { workload: await createLaunched(services, launch, { dryRun }) };
  } catch (error) {
    // A simultaneous call may have created it, or this one has lost the response.
    const { repeated, conflict } = await findEarlierLaunch(services, launch);
    if (repeated) return repeated;
    throw conflict && hasErrorName(error, 'ConflictError') ? conflict : error;
  }
}

async function findEarlierLaunch(
  services: LaunchServices,
  launch: Launch,
): Promise<EarlierLaunch> {
  const { store } = launch;
  const { namespace, name } = launch.workload.metadata;
  const ref = { namespace, name };
  // The cluster comes first, because the cleanup writes to the database before it deletes.
  const existing = await store.readWorkload(ref);
  if (existing && hasCreated(services, launch, existing))
    return { repeated: { workload: existing } };
  const removed = await services.launchKeys.listByName(store.clusterUid, ref);
  const workload = removed.find(each => hasCreated(services, launch, each));
  if (workload) return { repeated: { workload, isRemoved: true } };
  // Removing an environment frees all of its names.
  const since =
    findEnvironment(store, namespace)?.metadata.creationTimestamp ?? '';
  const isReserved =
    launch.needsUnusedName &&
    removed.some(({ metadata }) => metadata.creationTimestamp >= since);
  if (!existing && !isReserved) return {};
  const place = existing ? 'the namespace' : 'the history of the namespace';
  return {
    conflict: new ConflictError(
      `The run ${name} already exists in ${place} ${namespace}. Choose another name`,
    ),
  };
}

/** Anybody who edits workloads can copy the id. The seal proves the requester and the spec. */
function hasCreated(
  services: LaunchServices,
  launch: Launch,
  existing: AgentWorkload,
): boolean {
  const { id, by, store } = launch;
  const { name, annotations } = existing.metadata;
  if (annotations?.[ANNOTATIONS.launchId] !== id) {
    return false;
  }
  const isSame = listRepeatedSpecs(launch, existing).some(spec => {
    // A service's launch has no requester, and so no seal.
    if (by === undefined) return areSpecsEquivalent(existing.spec, spec);
    const requester = verifyLaunchRequester(services.sealer, store.clusterUid, {
      ...existing,
      spec,
    });
    return requester.kind === 'known' && requester.by === by;
  });
  if (isSame) return true;
  const { kind } = verifyLaunchRequester(
    services.sealer,
    store.clusterUid,
    existing,
  );
  throw new ConflictError(
    kind === 'known' || by === undefined
      ? `This Idempotency-Key has already launched the run ${name} with other content. Use a new key for another launch`
      : `The run ${name} has this Idempotency-Key, but it was changed outside Backstage, or its integrity key was removed. Check what it has done before you launch again with a new key`,
  );
}

async function findMissingPrerequisites(
  services: LaunchServices,
  { store, workload }: Launch,
): Promise<string[]> {
  const pipeline = findWorkloadTemplate(store, workload);
  const { namespace } = workload.metadata;
  if (!pipeline || getConnection(store, namespace)) return [];
  const warnings = await Promise.all(
    services.pipelineChecks
      .filter(({ appliesToLaunch }) => appliesToLaunch)
      .map(({ check }) => check(pipeline, namespace, store)),
  );
  return warnings.flat();
}

async function tryDryRun(
  services: LaunchServices,
  launch: Launch,
): Promise<LaunchPreview['problems']> {
  try {
    await createIdempotently(services, launch, { dryRun: true });
    return [];
  } catch (error) {
    if (error instanceof NotAdmittedError) return [{ message: error.message }];
    if (hasErrorName(error, 'ConflictError')) {
      return [{ field: 'name', message: error.message }];
    }
    if (hasErrorName(error, 'InputError')) {
      return [{ message: error.message }];
    }
    throw error;
  }
}

function createLaunched(
  services: LaunchServices,
  {
    id,
    store,
    by,
    service,
    authors,
    sentSpec,
    workload: { metadata, spec },
  }: Launch,
  { dryRun }: { dryRun: boolean },
): Promise<AgentWorkload> {
  const annotations = {
    [ANNOTATIONS.launchId]: id,
    [ANNOTATIONS.launchDigest]: computeDigest(sentSpec),
    ...(service && { [ANNOTATIONS.requestingService]: service }),
    ...(authors.length > 0 && { [ANNOTATIONS.authors]: authors.join(',') }),
  };
  const workload = { metadata: { ...metadata, annotations }, spec };
  return createWorkload(store, workload, { ...services, by, dryRun });
}
