import {
  listTimes,
  type AgentWorkloadSchedule,
  type ScheduleTiming,
  type ScheduleView,
  writeYaml,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toSeconds } from '../../core/domain/time';
import { isRunning, timingProblem } from './due';
import { templateLookup } from '../../core/kube/templates';
import type { TitleOf } from '../../core/api/workloads/filterValues';
import type { LiveWorkload } from '../../core/api/workloads/LiveWorkloads';
import { shortened } from '../../core/api/workloads/workloadViews';
import { valuesProblem } from './brokenSchedules';
import { LAUNCHED } from './launchScheduled';
import { launchedSpec, type SeenSchedule } from './SeenSchedule';

const SHOWN_TIMES = 5;

/** The inputs of a view, besides the schedule. */
export interface ScheduleContext {
  now: Date;
  titleOf: TitleOf;
  /** The workloads of a schedule that the caller may read, newest first. */
  runsOf(seen: SeenSchedule): readonly LiveWorkload[];
  refusalsOf(seen: SeenSchedule): ScheduleView['refusals'];
}

/** A schedule as a row of a list. */
export function scheduleSummary(
  seen: SeenSchedule,
  context: ScheduleContext,
): ScheduleView {
  const { schedule, resource } = seen;
  const { metadata, spec } = schedule;
  const { objective, pipeline, isClusterWide } = launchedSpec(schedule);
  const title = context.titleOf({ ...resource, pipeline });
  const runs = context.runsOf(seen);
  const [last] = runs;
  const cannot = timingProblem(spec);
  const problem = cannot ?? pipelineProblem(seen) ?? problemOf(seen);
  return {
    ...resource,
    uid: metadata.uid,
    generation: metadata.generation ?? 1,
    createdAt: metadata.creationTimestamp,
    objective: shortened(objective),
    pipeline: {
      name: pipeline,
      kind: isClusterWide ? 'ClusterWorkflowTemplate' : 'WorkflowTemplate',
      ...(title !== undefined && { title }),
    },
    timing: timingOf(spec),
    nextRuns:
      spec.suspend || cannot
        ? []
        : listTimes(spec, { after: context.now, count: SHOWN_TIMES }).map(
            toSeconds,
          ),
    ...(last && {
      lastRun: {
        name: last.resource.name,
        state: last.state,
        ...(last.standing && { standing: last.standing }),
        createdAt: last.createdAt,
      },
    }),
    running: runs.filter(({ stored }) => isRunning(stored)).length,
    ...(problem !== undefined && { problem }),
    refusals: context.refusalsOf(seen),
  };
}

/** A schedule with everything that it launches. */
export function scheduleDetail(
  seen: SeenSchedule,
  context: ScheduleContext,
): ScheduleView {
  const { schedule } = seen;
  return {
    ...scheduleSummary(seen, context),
    objective: launchedSpec(schedule).objective,
    spec: { ...schedule.spec.workloadTemplate.spec },
    manifest: writeYaml(schedule.spec.workloadTemplate.spec),
  };
}

/** People learn it now, and not at the next time of the schedule. What the portal can't read is not missing. */
function pipelineProblem({
  store,
  schedule,
  resource: { namespace },
}: SeenSchedule): string | undefined {
  const { pipeline, isClusterWide } = launchedSpec(schedule);
  const isRead = isClusterWide
    ? store.clusterTemplates?.synced
    : store.templates.listed(namespace);
  if (!pipeline || !isRead || !store.environments.listed(namespace))
    return undefined;
  const template = templateLookup(store, namespace)(pipeline, isClusterWide);
  if (!template)
    return `Its pipeline ${pipeline} does not exist. Edit its workload, and choose another one`;
  const problem = valuesProblem(schedule, template, store);
  return (
    problem &&
    `Its pipeline does not take its values: ${problem}. Edit its workload`
  );
}

/** Says nothing about a launch before the last change. */
function problemOf({ store, schedule }: SeenSchedule): string | undefined {
  const { metadata, status } = schedule;
  const launched = status?.conditions?.find(
    ({ type, observedGeneration }) =>
      type === LAUNCHED && observedGeneration === metadata.generation,
  );
  return (
    store.writeProblem ??
    (launched?.status === 'False' ? launched.message : undefined)
  );
}

function timingOf(spec: AgentWorkloadSchedule['spec']): ScheduleTiming {
  const { workloadTemplate: _workloadTemplate, ...timing } = spec;
  return timing;
}
