import type { EmergencyStop } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ForwardedError } from '@backstage/errors';
import type { WorkloadResource } from '../../core/api/permissions/resource';
import { getWorkflowOperation } from '../../core/api/control/buildRunControls';
import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import { describeReadOnly } from '../../core/domain/pipeline/connected/readOnly';
import { getErrorMessage, truncate } from '../../core/domain/text';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import {
  type StoredStop,
  toStopTarget,
} from '../../core/domain/workload/storedStops';
import { isReachable } from '../../core/kube/Clusters';
import { getConnection } from '../../core/kube/namespaces/getConnection';
import { requireNamespace } from '../../core/kube/namespaces/requireNamespace';
import type { StopRegistry } from '../../core/kube/StopRegistry';
import { wasStartedByOperator } from '../../core/reconciler/wasStartedByOperator';
import { mapLimited } from '../../core/storage/runFiles/mapLimited';
import type { EmergencyStopServices } from './services';
import { isProgressing } from './isProgressing';
import { listCallers } from './listCallers';
import { listDisconnectedRuns } from './listDisconnectedRuns';

const MAX_CONCURRENT_POD_LISTS = 8;

export type RemainingWorkOptions = Pick<
  EmergencyStopServices,
  'clusterClients' | 'execution' | 'history' | 'liveWorkloads' | 'repairs'
> & { registry: StopRegistry };

/** Something that may still run. If it has a `resource`, only those who may read that workload see it. */
type NotStopped = EmergencyStop['notStopped'][number] & {
  resource?: WorkloadResource;
};

export interface RemainingWork {
  isDraining: boolean;
  /** The workload of each pod that hasn't ended. Absent if unknown. */
  pods?: WorkloadResource[];
  notStopped: NotStopped[];
  callers: string[];
}

/** What still runs under a stop. */
export async function findRemainingWork(
  options: RemainingWorkOptions,
  stop: StoredStop,
): Promise<RemainingWork> {
  const unconfirmedClusters = listUnconfirmedClusters(options, stop);
  // A stop only holds the approvals of an external run, unless an operator started it.
  const workloads: LiveWorkload[] = [];
  for (const live of listCoveredWorkloads(options, stop))
    if (
      !isExternalRun(live) ||
      (live.connection?.operators &&
        (await wasStartedByOperator(options.repairs, live)))
    )
      workloads.push(live);
  const { pods, unreadableNamespaces } = await findUnfinishedPods(
    options,
    workloads,
  );
  const actions = await listRunningActions(options, stop).catch(error => {
    const reason = getErrorMessage(error);
    return [{ message: `Can't tell whether actions are running: ${reason}` }];
  });
  const disconnected = await listDisconnectedRuns(options, stop).catch(
    error => {
      const reason = getErrorMessage(error);
      return [
        {
          message: `Can't tell whether runs continue in disconnected namespaces: ${reason}`,
        },
      ];
    },
  );
  const unknown = [
    ...unconfirmedClusters,
    ...unreadableNamespaces,
    ...disconnected,
  ];
  const notStopped = [...unknown, ...listReadOnlyRuns(workloads), ...actions];
  const areAllPodsKnown = unknown.length === 0;
  return {
    isDraining:
      workloads.some(hasActiveRun) || pods.length > 0 || notStopped.length > 0,
    ...(areAllPodsKnown && { pods }),
    notStopped,
    callers: listCallers(options.registry, stop),
  };
}

export function listCoveredWorkloads(
  { clusterClients, liveWorkloads, registry }: RemainingWorkOptions,
  stop: StoredStop,
): LiveWorkload[] {
  return clusterClients.flatMap(({ store }) =>
    store.workloads
      .list(stop.scope.namespace)
      .map(workload => liveWorkloads.getSnapshot(store, workload))
      .filter(({ workload }) =>
        registry.covers(stop, toStopTarget(store.name, workload)),
      ),
  );
}

/** The actions that began before the stop. Backstage can't interrupt an action, and only users can cancel a task. */
export async function listRunningActions(
  { execution, liveWorkloads, registry }: RemainingWorkOptions,
  stop: StoredStop,
): Promise<NotStopped[]> {
  const running = await execution.actionStore.listRunning();
  return running.flatMap(({ title, task, ...ref }) => {
    const snapshot = liveWorkloads.find(ref);
    // The pipeline of a deleted workload is unknown.
    const target = snapshot
      ? toStopTarget(ref.cluster, snapshot.workload)
      : { ...ref, pipeline: stop.scope.pipeline ?? '' };
    if (!registry.covers(stop, target)) return [];
    const action = `“${truncate(title, 120)}” of the run ${ref.name}`;
    const resource = snapshot?.resource ?? ref;
    return task
      ? {
          resource,
          taskId: task,
          message: `The scaffolder task for ${action} is still running. Cancel it on its page`,
        }
      : { resource, message: `The action ${action} had already started` };
  });
}

/** The runs that were launched before their connection became read-only. */
function listReadOnlyRuns(workloads: readonly LiveWorkload[]): NotStopped[] {
  return workloads.filter(hasActiveRun).flatMap(live => {
    const { store, resource } = live;
    const operation = getWorkflowOperation(live, 'stop');
    const reason =
      operation &&
      describeReadOnly(getConnection(store, resource.namespace), operation);
    return reason
      ? {
          resource,
          message: `The run ${resource.name} continues. ${reason}`,
        }
      : [];
  });
}

/** The clusters in the stop's scope that are unknown or unreachable, or whose Lease doesn't have the stop yet. */
function listUnconfirmedClusters(
  { registry }: RemainingWorkOptions,
  { id, scope }: StoredStop,
): NotStopped[] {
  const leases = registry.leases.filter(
    ({ store }) => scope.cluster === undefined || scope.cluster === store.name,
  );
  if (leases.length === 0)
    return [
      {
        message: `This stop has no effect, because the config no longer has a cluster "${scope.cluster}". If another cluster has replaced it, start a new stop there`,
      },
    ];
  return leases.flatMap(lease => {
    const { store } = lease;
    const hasStop = lease.copy?.stops.some(stored => stored.id === id);
    const leaseError = lease.error ?? lease.copy?.problem;
    if (hasStop && !leaseError && isReachable(store)) return [];
    const reason = leaseError ?? store.writeProblem ?? "It hasn't answered";
    const message = `Runs in cluster "${store.name}" may continue until it confirms the stop. ${reason}`;
    return [{ message }];
  });
}

/** True if Argo may still run steps, or hasn't yet ended a run that was told to stop at its gate. */
function hasActiveRun(workload: LiveWorkload): boolean {
  const { state, stopping, workflow } = workload;
  if (isProgressing(workload)) return true;
  return stopping
    ? state === 'Suspended'
    : state === 'Pending' && workflow !== undefined;
}

/** Argo shows a step as failed while its pod is still running, so this lists the pods, once for each namespace. */
async function findUnfinishedPods(
  options: RemainingWorkOptions,
  workloads: readonly LiveWorkload[],
): Promise<{ pods: WorkloadResource[]; unreadableNamespaces: NotStopped[] }> {
  const started = workloads.filter(
    ({ store, attempt, workflow }) =>
      isReachable(store) && (workflow || attempt > 1),
  );
  const unreadableNamespaces: NotStopped[] = [];
  const podWorkloads = await mapLimited(
    pickOnePerNamespace(started),
    MAX_CONCURRENT_POD_LISTS,
    workload =>
      listPodWorkloads(options, workload).catch(error => {
        const { resource } = workload;
        const reason = getErrorMessage(error);
        const message = `Can't tell whether the pods in ${resource.namespace} have ended: ${reason}`;
        unreadableNamespaces.push({ resource, message });
        return [];
      }),
  );
  const uids = new Set(workloads.map(({ uid }) => uid));
  const pods = podWorkloads
    .flat()
    .filter(({ uid }) => uids.has(uid))
    .map(({ resource }) => resource);
  return { pods, unreadableNamespaces };
}

function pickOnePerNamespace(
  workloads: readonly LiveWorkload[],
): LiveWorkload[] {
  const byNamespace = new Map(
    workloads.map(workload => [
      `${workload.store.name}/${workload.resource.namespace}`,
      workload,
    ]),
  );
  return [...byNamespace.values()];
}

/** The workload of each unfinished pod in the namespace of the given one. */
async function listPodWorkloads(
  { liveWorkloads }: RemainingWorkOptions,
  { store, resource: { cluster, namespace } }: LiveWorkload,
): Promise<LiveWorkload[]> {
  requireNamespace(store, namespace, 'read', { kinds: [] });
  const owners = await store.listPodOwners(namespace).catch(error => {
    throw error instanceof ForwardedError
      ? new Error(
          "the backend isn't allowed to list pods. Apply install/ of this version to the cluster",
        )
      : error;
  });
  return owners.flatMap(
    name => liveWorkloads.findByWorkflow(cluster, { namespace, name }) ?? [],
  );
}
