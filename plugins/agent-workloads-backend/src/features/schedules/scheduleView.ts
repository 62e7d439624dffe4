import {
  type AgentWorkloadSpec,
  listTimes,
  type ScheduleView,
  writeYaml,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isOutsideEnvironment } from '../../core/api/read/getAttemptMask';
import {
  getDisclosure,
  type ContentAccess,
} from '../../core/api/masking/disclosure';
import { maskSpec } from '../../core/api/masking/maskParameters';
import type { AllowedNamespaces } from '../../core/api/permissions/NamespacePermissions';
import {
  toResourceRef,
  toResourceView,
} from '../../core/api/permissions/resource';
import type { PipelineTitleLookup } from '../../core/api/read/collectFilterValues';
import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { summarizeRunWait } from '../../core/api/read/showRunWait';
import { truncateObjective } from '../../core/api/views/workloadViews';
import { toKubeTimestamp } from '../../core/domain/time';
import type { RunResult } from '../../core/storage/history/History';
import { findScheduleOwner } from '../notifications';
import { listAuthoredValues } from './authors';
import { isRunning, findTimingProblem } from './planSchedule';
import { describeScheduleProblem } from './scheduleProblems';
import { listScheduleDifferences } from './listScheduleDifferences';
import {
  findScheduledPipeline,
  getScheduledTemplateName,
  summarizeWorkloadTemplate,
  type LiveSchedule,
} from './LiveSchedule';
import {
  followsPipeline,
  resolveScheduledSpec,
  type ScheduledPipeline,
} from './resolveScheduledSpec';

const NEXT_RUNS_COUNT = 5;

/** The inputs of a view, besides the schedule. */
export interface ScheduleContext extends ContentAccess {
  now: Date;
  settings: ScheduledPipeline['settings'];
  /** Where the caller may read pipelines. */
  visible: AllowedNamespaces;
  getTitle: PipelineTitleLookup;
  /** The workloads of a schedule that the caller may read, newest first. */
  getRuns(schedule: LiveSchedule): readonly LiveWorkload[];
  /** By the resource ref of a schedule. */
  lastArchivedRuns: ReadonlyMap<string, RunResult>;
  mayEdit(schedule: LiveSchedule): boolean;
  getRefusals(schedule: LiveSchedule): ScheduleView['refusals'];
}

/** A schedule as a row of a list. */
export function toScheduleSummary(
  live: LiveSchedule,
  context: ScheduleContext,
): ScheduleView {
  const { store, schedule, resource } = live;
  const { metadata, spec } = schedule;
  const { workloadTemplate: _workloadTemplate, ...timing } = spec;
  const { objective, pipeline, isClusterWide } =
    summarizeWorkloadTemplate(schedule);
  const title = context.getTitle({ ...resource, pipeline });
  const runs = context.getRuns(live);
  const last = chooseLastRun(
    runs[0],
    context.lastArchivedRuns.get(toResourceRef(resource)),
  );
  const timingProblem = findTimingProblem(spec);
  const problem = describeScheduleProblem(live);
  return {
    ...toResourceView(resource),
    // Not in `resource`, because permission rules see no such owner in its runs either.
    owner:
      resource.owner ??
      findScheduleOwner(store, {
        ...resource,
        pipeline: getScheduledTemplateName(schedule),
      }),
    uid: metadata.uid,
    generation: metadata.generation ?? 1,
    createdAt: metadata.creationTimestamp,
    objective: truncateObjective(objective),
    pipeline: {
      name: pipeline,
      kind: isClusterWide ? 'ClusterWorkflowTemplate' : 'WorkflowTemplate',
      ...(title !== undefined && { title }),
    },
    timing,
    nextRuns:
      spec.suspend || timingProblem
        ? []
        : listTimes(spec, { after: context.now, count: NEXT_RUNS_COUNT }).map(
            toKubeTimestamp,
          ),
    ...(last && {
      lastRun: {
        name: last.name,
        state: last.state,
        ...(last.standing && { standing: last.standing }),
        ...(last.wait && { wait: last.wait }),
        createdAt: last.createdAt,
        beganAt: last.beganAt,
      },
    }),
    running: runs.filter(({ stored }) => isRunning(stored)).length,
    ...(problem !== undefined && { problem }),
    refusals: context.getRefusals(live),
  };
}

/** The run whose attempt began last, or within a second, the one that was due last. For the same run, the cluster is more up to date. */
function chooseLastRun(
  live: LiveWorkload | undefined,
  archived: RunResult | undefined,
): ScheduleView['lastRun'] {
  const isLiveLast =
    live &&
    (!archived ||
      live.uid === archived.uid ||
      live.beganAt + live.resource.name >= archived.beganAt + archived.name);
  return isLiveLast
    ? { ...live, name: live.resource.name, wait: summarizeRunWait(live) }
    : archived;
}

/** A schedule with everything that it launches. */
export function toScheduleDetail(
  live: LiveSchedule,
  context: ScheduleContext,
): ScheduleView {
  const { store, schedule, resource } = live;
  const pipeline = findScheduledPipeline(store, schedule, context.settings);
  const isConnected = isOutsideEnvironment(store, resource.namespace);
  const disclosure = getDisclosure(context, resource, isConnected);
  const [{ authors, hasUnknownAuthor }] = listAuthoredValues(live);
  const show = (spec: AgentWorkloadSpec) =>
    isConnected
      ? maskSpec({ ...spec }, disclosure, context.mayEdit(live))
      : spec;
  return {
    ...toScheduleSummary(live, context),
    objective: summarizeWorkloadTemplate(schedule).objective,
    spec: { ...show(schedule.spec.workloadTemplate.spec) },
    manifest: writeYaml(show(resolveScheduledSpec(schedule, pipeline))),
    authors,
    ...(hasUnknownAuthor && { hasUnknownAuthor }),
    followsPipeline: followsPipeline(schedule) && !pipeline.connection,
    ...(context.visible.includes(resource) && {
      differences: listScheduleDifferences(schedule, pipeline),
    }),
  };
}
