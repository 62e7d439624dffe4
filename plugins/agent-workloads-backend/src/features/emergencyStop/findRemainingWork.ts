import {
  LABELS,
  type EmergencyStop,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ForwardedError } from '@backstage/errors';
import {
  type CoreServices,
  covers,
  getErrorMessage,
  isExternalRun,
  isReachable,
  type LiveWorkload,
  mapLimited,
  type StopRegistry,
  type StoredStop,
  toStopTarget,
  truncate,
  type WorkloadResource,
} from '../../core';
import { isProgressing } from './isProgressing';

export type RemainingWorkOptions = Pick<
  CoreServices,
  'connections' | 'execution' | 'liveWorkloads'
> & { registry: StopRegistry };

/** Only those who may read its workload see an item that has one. */
type Item = EmergencyStop['notStopped'][number] & {
  resource?: WorkloadResource;
};

export interface RemainingWork {
  isDraining: boolean;
  /** The workload of each pod that hasn't ended. Absent if unknown. */
  pods?: WorkloadResource[];
  notStopped: Item[];
}

export function listCoveredWorkloads(
  { connections, liveWorkloads }: RemainingWorkOptions,
  stop: StoredStop,
): LiveWorkload[] {
  return connections.flatMap(({ store }) =>
    store.workloads
      .list(stop.scope.namespace)
      .map(workload => liveWorkloads.getSnapshot(store, workload))
      .filter(({ workload }) =>
        covers(stop, toStopTarget(store.name, workload)),
      ),
  );
}

/** The actions that began before the stop. Backstage can't interrupt an action, and only users can cancel a task. */
export async function listRunningActions(
  options: RemainingWorkOptions,
  stop: StoredStop,
): Promise<Item[]> {
  const running = await options.execution.actionStore.listRunning();
  return running.flatMap(({ title, task, ...ref }) => {
    const { liveWorkloads } = options;
    const live = liveWorkloads.hasCluster(ref.cluster)
      ? liveWorkloads.find(ref)
      : undefined;
    const target = live ? toStopTarget(ref.cluster, live.workload) : ref;
    // The pipeline of a deleted workload is unknown.
    if (!covers(stop, { pipeline: stop.scope.pipeline, ...target })) return [];
    const what = `“${truncate(title, 120)}” of the workload ${ref.name}`;
    const resource = live?.resource ?? ref;
    return task
      ? {
          resource,
          taskId: task,
          message: `The scaffolder task for ${what} is still running. Cancel it on its page`,
        }
      : { resource, message: `The action ${what} had already started` };
  });
}

/** What still runs under a stop. Argo shows a step as failed while its pod is still running, so this lists the pods. */
export async function findRemainingWork(
  options: RemainingWorkOptions,
  stop: StoredStop,
): Promise<RemainingWork> {
  const unknown: Item[] = options.registry.leases
    .filter(({ store }) => [undefined, store.name].includes(stop.scope.cluster))
    .flatMap(({ store, copy, error = copy?.problem }) => {
      const isStored = copy?.stops.some(({ id }) => id === stop.id);
      if (isStored && !error && isReachable(store)) return [];
      const why = error ?? store.writeProblem ?? "It hasn't answered";
      const message = `Runs in cluster "${store.name}" may continue until it confirms the stop. ${why}`;
      return [{ message }];
    });
  // A stop holds the approvals of external runs, and doesn't end them.
  const workloads = listCoveredWorkloads(options, stop).filter(
    live => !isExternalRun(live),
  );
  const started = workloads.filter(
    ({ store, attempt, workflow }) =>
      isReachable(store) && (workflow || attempt > 1),
  );
  const byNamespace = new Map(
    started.map(live => [
      `${live.store.name}/${live.resource.namespace}`,
      live,
    ]),
  );
  const pods = await mapLimited([...byNamespace.values()], 8, live =>
    listPodWorkloads(options, live).catch(error => {
      const { resource } = live;
      const message = `Can't tell whether the pods in ${
        resource.namespace
      } have ended: ${getErrorMessage(error)}`;
      unknown.push({ resource, message });
      return [];
    }),
  );
  const covered = new Set(workloads.map(({ uid }) => uid));
  const remaining = pods.flat().filter(({ uid }) => covered.has(uid));
  const actions = await listRunningActions(options, stop).catch(error => [
    {
      message: `Can't tell whether actions are running: ${getErrorMessage(
        error,
      )}`,
    },
  ]);
  const notStopped = [...unknown, ...actions];
  const hasRuns =
    workloads.some(isProgressing) ||
    workloads.some(({ state, stopping, workflow }) =>
      stopping ? state === 'Suspended' : state === 'Pending' && workflow,
    );
  return {
    isDraining: hasRuns || remaining.length + notStopped.length > 0,
    ...(unknown.length === 0 && {
      pods: remaining.map(({ resource }) => resource),
    }),
    notStopped,
  };
}

/** The workload of each unfinished pod in the namespace of the given one. */
async function listPodWorkloads(
  { liveWorkloads }: RemainingWorkOptions,
  { store, resource: { cluster, namespace } }: LiveWorkload,
): Promise<LiveWorkload[]> {
  const owners = await store.listPodOwners(namespace).catch(error => {
    throw error instanceof ForwardedError
      ? new Error(
          "the backend isn't allowed to list pods. Apply install/ of this version to the cluster",
        )
      : error;
  });
  return owners.flatMap(owner => {
    const workflow = store.workflows.get({ namespace, name: owner });
    const name = workflow?.metadata.labels?.[LABELS.workload] ?? '';
    return liveWorkloads.find({ cluster, namespace, name }) ?? [];
  });
}
