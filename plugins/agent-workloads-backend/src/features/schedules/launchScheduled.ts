import {
  ANNOTATIONS,
  LABELS,
  type AgentWorkload,
  type AgentWorkloadSchedule,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError, ForwardedError, InputError } from '@backstage/errors';
import { timeOf } from '../../core/domain/schedule/scheduledNames';
import { sealScheduledBy } from '../../core/domain/seals/scheduledBy';
import type { NewCondition } from '../../core/domain/workload/conditions';
import { templateOf } from '../../core/kube/templates';
import {
  assertNoProblems,
  checkStart,
} from '../../core/api/workloads/checkStart';
import { createWorkload } from '../../core/api/workloads/createWorkload';
import { assertStays } from '../../core/api/workloads/prepareLaunch';
import type { SchedulePorts } from './SchedulePorts';
import { seeSchedule } from './SeenSchedule';

/** Condition of a schedule: whether the newest time launched a workload, and if not, why. */
export const LAUNCHED = 'Launched';

/** What became of one time of a schedule. */
export interface LaunchOutcome {
  condition: NewCondition<string>;
  /** False if it can still be launched later. */
  handled: boolean;
}

/** Launches the workload of a schedule, with the same checks and the same seal as a launch in the portal. */
export async function launchOnce(
  ports: Omit<SchedulePorts, 'logger'>,
  schedule: AgentWorkloadSchedule,
  run: { name: string; by?: string; annotations?: Record<string, string> },
): Promise<AgentWorkload> {
  const { store } = ports;
  const { name, by, annotations } = run;
  const { namespace } = schedule.metadata;
  const labels = { [LABELS.schedule]: schedule.metadata.name };
  const metadata = { namespace, name, labels, annotations };
  assertStays(store, namespace);
  // Nobody has checked the template. The API server names each wrong field.
  const { spec } = await store.createWorkload(
    { metadata, spec: schedule.spec.workloadTemplate.spec },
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
  const workload = {
    metadata: {
      ...metadata,
      annotations: { ...annotations, [ANNOTATIONS.scheduledBy]: scheduledBy },
    },
    spec,
  };
  const template = templateOf(store, workload);
  const { problems } = await checkStart(
    { store, workload, template, by },
    ports,
  );
  assertNoProblems(problems, `The workload ${name} can't be launched`);
  return createWorkload(store, workload, { ...ports, by, dryRun: false });
}

/** Launches the workload for one time of a schedule. Safe to repeat: the name belongs to the time. */
export async function launchScheduled(
  ports: SchedulePorts,
  schedule: AgentWorkloadSchedule,
  name: string,
): Promise<LaunchOutcome> {
  const { store, logger } = ports;
  const { namespace } = schedule.metadata;
  const by = seeSchedule(ports.sealer, store, schedule).requester?.by;
  try {
    await launchOnce(ports, schedule, { name, by });
    logger.info('launched a scheduled workload', { workload: name });
  } catch (error) {
    const existing = ConflictError.is(error)
      ? await store.readWorkload({ namespace, name })
      : undefined;
    if (existing) return taken(timeOf(schedule.metadata.name, existing), name);
    if (!isForPeople(error)) throw error;
    const condition = notLaunched('CannotStart', error.message);
    return { condition, handled: false };
  }
  return launched(name);
}

/** If the schedule launched the workload, an earlier pass could not write that down. */
function taken(time: number | undefined, name: string): LaunchOutcome {
  const message = `The workload ${name} exists already, but the schedule did not launch it`;
  return time === undefined
    ? { condition: notLaunched('NameTaken', message), handled: true }
    : launched(name);
}

function launched(name: string): LaunchOutcome {
  const message = `Launched the workload ${name}`;
  const condition = {
    type: LAUNCHED,
    status: 'True',
    reason: 'Launched',
    message,
  } as const;
  return { condition, handled: true };
}

/** The condition that the newest time launched nothing. */
export function notLaunched(
  reason: string,
  message: string,
): NewCondition<string> {
  return { type: LAUNCHED, status: 'False', reason, message };
}

/** True if a person must change something first. */
function isForPeople(error: unknown): error is Error {
  return (
    ConflictError.is(error) ||
    InputError.is(error) ||
    error instanceof ForwardedError
  );
}
