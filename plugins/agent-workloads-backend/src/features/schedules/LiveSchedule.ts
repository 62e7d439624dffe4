import type {
  AgentWorkloadSchedule,
  ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { NotFoundError } from '@backstage/errors';
import {
  toResourceRef,
  type WorkloadRef,
  type WorkloadResource,
} from '../../core/api/permissions/resource';
import type { NamespaceScope } from '../../core/api/permissions/roles/Roles';
import { isRecord } from '../../core/domain/isRecord';
import {
  verifyScheduleRequester,
  type ScheduleRequester,
  type SealedSchedule,
} from '../../core/domain/workload/seals/schedule';
import type { Sealer } from '../../core/domain/workload/seals/Sealer';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { createTemplateLookup } from '../../core/kube/templates';
import type { ScheduledPipeline } from './resolveScheduledSpec';

/** A schedule with the facts that permission rules can check. They are those of the workloads that it launches. */
export interface LiveSchedule {
  store: ClusterStore;
  schedule: AgentWorkloadSchedule;
  resource: WorkloadResource;
  /** Who last saved it through the API. Absent if what it launches was changed by other means since. */
  requester?: ScheduleRequester;
}

/** Each list reads all schedules. A cached schedule is immutable, and belongs to one cluster. */
const requesters = new WeakMap<
  AgentWorkloadSchedule,
  { sealer: Sealer; requester?: ScheduleRequester }
>();

function findRequester(
  sealer: Sealer,
  store: ClusterStore,
  schedule: AgentWorkloadSchedule,
): ScheduleRequester | undefined {
  const known = requesters.get(schedule);
  if (known?.sealer === sealer) return known.requester;
  const requester = verifyScheduleRequester(sealer, store.clusterUid, schedule);
  requesters.set(schedule, { sealer, requester });
  return requester;
}

export function toLiveSchedule(
  sealer: Sealer,
  store: ClusterStore,
  schedule: AgentWorkloadSchedule,
): LiveSchedule {
  const { namespace, name } = schedule.metadata;
  const requester = findRequester(sealer, store, schedule);
  return {
    store,
    schedule,
    requester,
    resource: {
      cluster: store.name,
      namespace,
      name,
      // As for its runs, the namespace's owner replaces the one in the schedule.
      owner:
        getConnection(store, namespace)?.owner.toLowerCase() ??
        summarizeWorkloadTemplate(schedule).owner,
      requester: requester?.by,
      pipeline: summarizeWorkloadTemplate(schedule).pipeline,
    },
  };
}

/** The current version of a schedule's pipeline. */
export function findScheduledPipeline(
  store: ClusterStore,
  schedule: AgentWorkloadSchedule,
  settings: ScheduledPipeline['settings'],
): ScheduledPipeline {
  return {
    template: findScheduledTemplate(store, schedule),
    settings,
    connection: getConnection(store, schedule.metadata.namespace),
  };
}

export function findScheduledTemplate(
  store: ClusterStore,
  schedule: SealedSchedule,
): ScheduledPipeline['template'] {
  const { pipeline, isClusterWide } = summarizeWorkloadTemplate(schedule);
  const lookup = createTemplateLookup(store, schedule.metadata.namespace);
  return lookup(pipeline, isClusterWide);
}

/** What somebody must be allowed to launch. */
export function getLaunchScope({
  schedule,
  resource,
}: LiveSchedule): Required<NamespaceScope> {
  return { ...resource, template: getScheduledTemplateName(schedule) };
}

/** The template that a schedule launches, whether or not it exists. */
export function getScheduledTemplateName(
  schedule: SealedSchedule,
): ScheduleView['pipeline'] {
  const { pipeline, isClusterWide } = summarizeWorkloadTemplate(schedule);
  return {
    name: pipeline,
    kind: isClusterWide ? 'ClusterWorkflowTemplate' : 'WorkflowTemplate',
  };
}

/** The same error for missing schedules and for those that the caller may not see. */
export function scheduleNotFoundError(ref: WorkloadRef): NotFoundError {
  return new NotFoundError(
    `There is no schedule ${toResourceRef(
      ref,
    )}, or you don't have permission to view it`,
  );
}

/** What lists show of a schedule's workloads. The API server does not check the template, so any field may be wrong. */
export function summarizeWorkloadTemplate({ spec }: SealedSchedule): {
  objective: string;
  owner?: string;
  pipeline: string;
  isClusterWide: boolean;
} {
  const { objective, owner, orchestration }: Record<string, unknown> = {
    ...spec.workloadTemplate.spec,
  };
  const ref = isRecord(orchestration) ? orchestration.workflowTemplateRef : {};
  const { name, kind } = isRecord(ref) ? ref : { name: '', kind: '' };
  return {
    objective: asString(objective) ?? '',
    owner: asString(owner),
    pipeline: asString(name) ?? '',
    isClusterWide: kind === 'ClusterWorkflowTemplate',
  };
}

function asString(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}
