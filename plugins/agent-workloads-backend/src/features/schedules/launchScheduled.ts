import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ANNOTATIONS,
  LABELS,
  type AgentWorkload,
  type AgentWorkloadSchedule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ForwardedError, InputError } from '@backstage/errors';
import { createWorkload } from '../../core/api/launch/createWorkload';
import {
  assertNoProblems,
  validateRunStart,
} from '../../core/api/launch/validateRunStart';
import type { NewCondition } from '../../core/domain/workload/conditions';
import { getScheduledTime } from '../../core/domain/workload/launch/scheduledNames';
import {
  readScheduleAuthors,
  toAuthorsAnnotation,
} from '../../core/domain/workload/scheduleAuthors';
import { sealScheduledBy } from '../../core/domain/workload/seals/scheduledBy';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import { hasErrorName } from '../../core/runtime/hasErrorName';
import type { ScheduleServices } from './services';
import { listAuthoredValues } from './authors';
import { checkRequester } from './checkRequester';
import {
  findScheduledPipeline,
  getLaunchScope,
  toLiveSchedule,
} from './LiveSchedule';
import {
  findDefaultsProblem,
  resolveScheduledSpec,
} from './resolveScheduledSpec';

/** The services, and the cluster of the schedules. */
export type ScheduleDependencies = ScheduleServices & { store: ClusterStore };

/** The schedule condition that says whether the latest scheduled time launched a workload, and if not, why. */
export const LAUNCHED_CONDITION = 'Launched';
export const CANNOT_START = 'CannotStart';
export const REQUESTER_REFUSED = 'RequesterRefused';

/** The result of handling one scheduled time. */
export interface LaunchOutcome {
  condition: NewCondition<string>;
  /** False if it can still be launched later. */
  handled: boolean;
}

/**
 * Launches the workload of a schedule, with the same checks and seal as a launch through the API. The run inherits the
 * schedule's authors, whoever launches it.
 */
export async function createScheduledWorkload(
  ports: ScheduleDependencies,
  schedule: AgentWorkloadSchedule,
  run: {
    name: string;
    by?: string;
    annotations?: Record<string, string>;
    credentials?: BackstageCredentials;
  },
): Promise<{ workload: AgentWorkload; warnings: string[] }> {
  const { store } = ports;
  const { name, by, annotations, credentials } = run;
  const { namespace } = schedule.metadata;
  const labels = { [LABELS.schedule]: schedule.metadata.name };
  const metadata = { namespace, name, labels, annotations };
  requireNamespace(store, namespace, 'launch');
  const problem = findDefaultsProblem(schedule);
  if (problem) throw new InputError(problem);
  // It is read once, so that a pipeline that appears meanwhile can't run without its defaults.
  const pipeline = findScheduledPipeline(store, schedule, ports.settings);
  // The workload template has not been validated. A dry run makes the API server report each invalid field.
  const { spec } = await store.createWorkload(
    { metadata, spec: resolveScheduledSpec(schedule, pipeline) },
    { dryRun: true },
  );
  const scheduledBy = sealScheduledBy(ports.sealer, {
    clusterUid: store.clusterUid,
    namespace,
    name,
    spec,
    scheduleUid: schedule.metadata.uid,
    at: ports.clock.now().toISOString(),
  });
  const [authorship] = listAuthoredValues(
    toLiveSchedule(ports.sealer, store, schedule),
  );
  const { timeZone } = schedule.spec;
  const workload = {
    metadata: {
      ...metadata,
      annotations: {
        ...annotations,
        ...toAuthorsAnnotation(authorship, by),
        [ANNOTATIONS.scheduledBy]: scheduledBy,
        ...(timeZone && { [ANNOTATIONS.timeZone]: timeZone }),
      },
    },
    spec,
  };
  const next = {
    store,
    workload,
    template: pipeline.template,
    by,
    credentials,
  };
  let check = await validateRunStart(next, ports);
  assertNoProblems(check.problems, `The run ${name} can't be launched`);
  const lineage = readScheduleAuthors(workload.metadata);
  // A lack of approvers then only warns, because the run may need none.
  if (lineage) check = await validateRunStart({ ...next, lineage }, ports);
  return {
    workload: await createWorkload(store, workload, {
      ...ports,
      by,
      dryRun: false,
    }),
    warnings: [
      ...check.problems.map(({ message }) => message),
      ...check.approverWarnings,
    ],
  };
}

/** Launches the workload for one scheduled time. Idempotent, because the name is derived from the time. */
export async function launchScheduled(
  ports: ScheduleDependencies,
  schedule: AgentWorkloadSchedule,
  name: string,
): Promise<LaunchOutcome> {
  const { store, logger } = ports;
  const { namespace } = schedule.metadata;
  const by = toLiveSchedule(ports.sealer, store, schedule).requester?.by;
  try {
    // Until the namespace is read, nobody has a role in it.
    requireNamespace(store, namespace, 'launch');
    const hold = await findRequesterHold(ports, schedule);
    if (hold) return { condition: hold, handled: false };
    await createScheduledWorkload(ports, schedule, { name, by });
    logger.info('Launched scheduled workload', { workload: name });
  } catch (error) {
    const existing = hasErrorName(error, 'ConflictError')
      ? await store.readWorkload({ namespace, name })
      : undefined;
    if (existing)
      return toNameConflictOutcome(
        getScheduledTime(schedule.metadata.name, existing),
        name,
      );
    if (!requiresUserAction(error)) throw error;
    const condition = notLaunchedCondition(CANNOT_START, error.message);
    return { condition, handled: false };
  }
  return toLaunchedOutcome(name);
}

/** Why a schedule launches nothing for its requester. One from kubectl has none, and is bound only by RBAC. */
export async function findRequesterHold(
  ports: ScheduleDependencies,
  schedule: AgentWorkloadSchedule,
): Promise<NewCondition<string> | undefined> {
  const live = toLiveSchedule(ports.sealer, ports.store, schedule);
  if (!live.requester) return undefined;
  const { by, predatesRoles } = live.requester;
  return checkRequester(ports, by, getLaunchScope(live), { fresh: true }).then(
    problem =>
      problem && !(predatesRoles && problem.lacksOnlyRole)
        ? notLaunchedCondition(
            REQUESTER_REFUSED,
            `The schedule was last saved by ${by}, who may not launch it now. ${problem.reason}. To take it over, a launcher selects "Edit values" and saves it. That launches its latest missed time in their name`,
          )
        : undefined,
    // An outage neither refuses a requester, nor ends a refusal.
    () => findRequesterRefusal(schedule),
  );
}

/** A change of the timing doesn't end it, so it counts for every generation. */
export function findRequesterRefusal({
  status,
}: AgentWorkloadSchedule): NewCondition<string> | undefined {
  return status?.conditions?.find(({ reason }) => reason === REQUESTER_REFUSED);
}

/** If the schedule did launch the workload, an earlier reconcile failed to record that. */
function toNameConflictOutcome(
  time: number | undefined,
  name: string,
): LaunchOutcome {
  const message = `The run ${name} exists already, but the schedule did not launch it`;
  return time === undefined
    ? { condition: notLaunchedCondition('NameTaken', message), handled: true }
    : toLaunchedOutcome(name);
}

function toLaunchedOutcome(name: string): LaunchOutcome {
  const message = `Launched the run ${name}`;
  const condition = {
    type: LAUNCHED_CONDITION,
    status: 'True',
    reason: 'Launched',
    message,
  } as const;
  return { condition, handled: true };
}

/** The condition for a scheduled time that launched nothing. */
export function notLaunchedCondition(
  reason: string,
  message: string,
): NewCondition<string> {
  return { type: LAUNCHED_CONDITION, status: 'False', reason, message };
}

/** True if a person must change something first. */
function requiresUserAction(error: unknown): error is Error {
  return (
    hasErrorName(error, 'ConflictError') ||
    hasErrorName(error, 'InputError') ||
    hasErrorName(error, 'NotAllowedError') ||
    error instanceof ForwardedError
  );
}
