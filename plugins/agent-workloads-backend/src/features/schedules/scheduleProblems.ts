import type {
  AgentWorkloadSchedule,
  AgentWorkloadScheduleStatus,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { JobTiming } from '../../core/domain/job/Job';
import { describeReadOnly } from '../../core/domain/pipeline/connected/readOnly';
import { findLatestMs } from '../../core/domain/time';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { findWriteRefusal } from '../../core/kube/namespaces/requireNamespace';
import {
  createTemplateLookup,
  describeUnreadableTemplates,
  getClusterTemplates,
} from '../../core/kube/templates';
import { findParameterProblem } from './describeBrokenSchedules';
import {
  CANNOT_START,
  findRequesterRefusal,
  LAUNCHED_CONDITION,
} from './launchScheduled';
import {
  getScheduledTemplateName,
  summarizeWorkloadTemplate,
  type LiveSchedule,
} from './LiveSchedule';
import { findTimingProblem } from './planSchedule';
import { findDefaultsProblem } from './resolveScheduledSpec';

type Condition = NonNullable<AgentWorkloadScheduleStatus['conditions']>[number];

/** Why a schedule can't launch, or didn't at its last time. */
export function describeScheduleProblem(
  live: LiveSchedule,
): string | undefined {
  return (
    findDefinitionProblem(live) ??
    findUncheckedReason(live) ??
    findMissedLaunch(live.schedule)?.message
  );
}

/** A time that it skips on purpose counts as handled. */
export function readScheduleTiming(live: LiveSchedule): JobTiming {
  const { metadata, spec, status } = live.schedule;
  const { schedule, timeZone = 'Etc/UTC' } = spec;
  const missed = findMissedLaunch(live.schedule);
  const hasFailed = hasFailedToLaunch(live.schedule);
  // After a restart, the catalog may need a moment to load its users and groups.
  const isConfirmed = hasFailed && !needsTakeover(live.schedule);
  const message =
    findDefinitionProblem(live) ?? (hasFailed ? missed?.message : undefined);
  return {
    ...(spec.suspend && { pausedState: 'Suspended' }),
    ...(message && { refusal: { message, isConfirmed } }),
    ...(!findTimingProblem(spec) && { schedules: [{ schedule, timeZone }] }),
    uncheckedReason: findUncheckedReason(live),
    handledAtMs: findLatestMs([
      metadata.creationTimestamp,
      status?.observedTimes?.since,
      status?.lastScheduleTime,
    ]),
    advice:
      "Check whether an earlier run can't be stopped, and read the backend's log",
  };
}

/** True if the schedule has tried, and launches nothing until somebody changes it or its pipeline. */
export function hasFailedToLaunch(schedule: AgentWorkloadSchedule): boolean {
  const { reason } = findMissedLaunch(schedule) ?? {};
  return (
    reason === CANNOT_START || reason === 'Invalid' || needsTakeover(schedule)
  );
}

/** True if its requester has left, or may no longer launch it. */
export function needsTakeover(schedule: AgentWorkloadSchedule): boolean {
  return findRequesterRefusal(schedule) !== undefined;
}

function findDefinitionProblem(live: LiveSchedule): string | undefined {
  const { store, schedule, resource } = live;
  return (
    describeReadOnly(getConnection(store, resource.namespace), 'launch') ??
    findTimingProblem(schedule.spec) ??
    findDefaultsProblem(schedule) ??
    findPipelineProblem(live)
  );
}

function findUncheckedReason({
  store,
  schedule,
  resource: { namespace },
}: LiveSchedule): string | undefined {
  const template = getScheduledTemplateName(schedule);
  return (
    describeUnreadableTemplates(store, namespace, template) ??
    findWriteRefusal(store, namespace)?.message
  );
}

/**
 * Reports a problem now instead of at the next scheduled time. A pipeline that the backend can't read is not reported
 * as missing.
 */
function findPipelineProblem({
  store,
  schedule,
  resource: { namespace },
}: LiveSchedule): string | undefined {
  const { pipeline, isClusterWide } = summarizeWorkloadTemplate(schedule);
  const { isListed } = store.resolve(namespace, ['templates', 'environments']);
  const shared = getClusterTemplates(store, namespace);
  const isKnown = !isClusterWide || (shared?.synced && !shared.problem);
  if (!pipeline || !isListed || !isKnown) return undefined;
  const template = createTemplateLookup(store, namespace)(
    pipeline,
    isClusterWide,
  );
  if (!template)
    return `Its pipeline ${pipeline} does not exist. Select "Edit values", and choose another one`;
  try {
    const problem = findParameterProblem(schedule, template, store);
    return (
      problem &&
      `Its values no longer fit the pipeline: ${problem}. Select "Edit values"`
    );
  } catch {
    // Neither is validated fully, and one schedule must not break the check of all jobs.
    return `The schedule or its pipeline ${pipeline} is malformed. Check both manifests`;
  }
}

/** Ignores launches from before the schedule's last change. */
function findMissedLaunch(
  schedule: AgentWorkloadSchedule,
): Condition | undefined {
  return schedule.status?.conditions?.find(
    ({ type, status, observedGeneration }) =>
      type === LAUNCHED_CONDITION &&
      status === 'False' &&
      observedGeneration === schedule.metadata.generation,
  );
}
