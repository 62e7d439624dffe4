import { ServiceUnavailableError } from '@backstage/errors';
import {
  ANNOTATIONS,
  isFinalPhase,
  type AgentWorkload,
  type AgentWorkloadSpec,
  type RunChanges,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Workflow } from '../../domain/run/argo';
import {
  createWorkloadSeals,
  type VerifiedRequests,
  type WorkloadSeals,
} from '../../domain/seals/WorkloadSeals';
import { applyRunChanges, type RunSpec } from '../../domain/workload/spec';
import { getStopIntent } from '../../domain/workload/stop';
import { computeStanding } from '../../domain/workload/standing';
import type { AttemptRecord, History } from '../../storage/history/History';
import type { Sealer } from '../../domain/seals/Sealer';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { WorkloadRef } from '../permissions/resource';
import {
  createWorkloadNotFoundError,
  type AllowedWorkloads,
} from '../permissions/WorkloadPermissions';
import {
  assertCacheSynced,
  getClusterOrThrow,
  type Clusters,
} from '../../kube/Clusters';
import type { PipelineTitleLookup } from './collectFilterValues';
import { WorkloadIndex } from './WorkloadIndex';
import {
  toArchivedSnapshot,
  toGateSnapshots,
  type WorkloadSnapshot,
} from './WorkloadSnapshot';

/** A workload from a cluster's cache, with the spec that its current run started with. */
export interface LiveWorkload extends WorkloadSnapshot, VerifiedRequests {
  store: ClusterStore;
  workload: AgentWorkload;
  /** The same workload as it is in the cluster. */
  stored: AgentWorkload;
  /** The Workflow of the current attempt, if Argo still has it. */
  workflow?: Workflow;
  /** Seals what the portal writes to this workload. */
  seals: WorkloadSeals;
}

/**
 * Reads the workloads of all clusters, and proves what the portal recorded of them. The services behind the API trust
 * what they get here.
 */
export class LiveWorkloads {
  readonly #clusters: Clusters;
  readonly #sealer: Sealer;
  /** Checking seals for each row costs more than the list, so keep the result. Cached objects never change. */
  readonly #seen = new WeakMap<AgentWorkload, LiveWorkload>();
  readonly #history: Pick<History, 'get'>;
  /** What ended runs started with, from the archive. */
  readonly #started = new WeakMap<AgentWorkload, Promise<void>>();
  /** All of them, for lists. */
  readonly list: WorkloadIndex<LiveWorkload>;

  constructor(options: {
    clusters: Clusters;
    sealer: Sealer;
    history: Pick<History, 'get'>;
  }) {
    this.#clusters = options.clusters;
    this.#sealer = options.sealer;
    this.#history = options.history;
    this.list = new WorkloadIndex(this.#clusters, ref => this.find(ref));
  }

  hasCluster(cluster: string): boolean {
    return this.#clusters.has(cluster);
  }

  find(ref: WorkloadRef): LiveWorkload | undefined {
    const store = getClusterOrThrow(this.#clusters, ref.cluster);
    const workload = store.workloads.get(ref);
    return matchesRefUid(workload, ref)
      ? this.getSnapshot(store, workload)
      : undefined;
  }

  /**
   * Like `find`, but asks the cluster if its cache has no such workload: it may be new. Does so only while the watch of
   * the namespace works.
   */
  async read(ref: WorkloadRef): Promise<LiveWorkload | undefined> {
    const store = getClusterOrThrow(this.#clusters, ref.cluster);
    const found = this.find(ref);
    const heard =
      store.watches(ref.namespace) &&
      !store.workloads.getNamespaceProblem(ref.namespace);
    if (found) {
      await this.#loadStartedSpec(found);
      return this.find(ref);
    }
    if (!heard) return undefined;
    const workload = await store.readWorkload(ref);
    return matchesRefUid(workload, ref)
      ? this.getSnapshot(store, workload)
      : undefined;
  }

  /** Reads from the cluster, not from its cache: a write must go to the same version that was checked. */
  async readUncached(
    ref: WorkloadRef,
    { readable }: { readable: Pick<AllowedWorkloads, 'includes'> },
  ): Promise<LiveWorkload> {
    const store = getClusterOrThrow(this.#clusters, ref.cluster);
    if (store.writeProblem)
      throw new ServiceUnavailableError(store.writeProblem);
    const workload = store.watches(ref.namespace)
      ? await store.readWorkload(ref)
      : undefined;
    if (!matchesRefUid(workload, ref)) throw createWorkloadNotFoundError(ref);
    await this.#loadStartedSpec(this.getSnapshot(store, workload));
    const found = this.getSnapshot(store, workload);
    if (!readable.includes(found.resource))
      throw createWorkloadNotFoundError(ref);
    return found;
  }

  /** Throws if the workload may exist although the cache does not have it. */
  assertMissing({ cluster, namespace }: WorkloadRef): void {
    const store = getClusterOrThrow(this.#clusters, cluster);
    assertCacheSynced(store, namespace);
    const problem = store.workloads.getNamespaceProblem(namespace);
    if (problem) {
      throw new ServiceUnavailableError(
        `The portal can't read the namespace "${namespace}" of the cluster "${cluster}" now: ${problem}. Try again in a moment`,
      );
    }
  }

  /** A pipeline's title. Undefined if it has none or was deleted. */
  getPipelineTitle({
    cluster,
    namespace,
    pipeline: name,
    createdAt,
  }: Parameters<PipelineTitleLookup>[0]): string | undefined {
    const store = this.#clusters.get(cluster);
    const template =
      store?.templates.get({ namespace, name }) ??
      store?.clusterTemplates?.get({ namespace: '', name });
    const { annotations, creationTimestamp = '' } = template?.metadata ?? {};
    const isLater = createdAt !== undefined && creationTimestamp > createdAt;
    return isLater ? undefined : annotations?.[ANNOTATIONS.title];
  }

  getSnapshot(store: ClusterStore, stored: AgentWorkload): LiveWorkload {
    const workflow = findCurrentWorkflow(store, stored);
    const known = this.#seen.get(stored);
    if (known && known.workflow === workflow) return known;
    const live = this.#buildVerifiedSnapshot(store, stored, workflow);
    this.#seen.set(stored, live);
    // Somebody changed the spec for the next attempt. Lists know more a moment later.
    if (
      !live.resource.requester &&
      ANNOTATIONS.requestedBy in (stored.metadata.annotations ?? {})
    )
      this.#loadStartedSpec(live).catch(() => {});
    return live;
  }

  /** Argo deletes ended runs, and with them what they started with. From then on, only the archive knows it. */
  #loadStartedSpec(live: LiveWorkload): Promise<void> {
    const { stored, status, workflow, clusterUid, attempt } = live;
    if (workflow || !isFinalPhase(status.phase)) return Promise.resolve();
    const known = this.#started.get(stored);
    if (known) return known;
    const key = { clusterUid, workloadUid: live.uid, attempt };
    const reading = this.#history.get(key).then(record => {
      if (!record) return;
      const { spec, owner, requester } = record;
      this.#seen.set(stored, {
        ...live,
        spec,
        workload: { ...live.workload, spec },
        resource: { ...live.resource, owner, requester },
      });
      this.list.invalidate(live.resource);
    });
    this.#started.set(stored, reading);
    reading.catch(() => this.#started.delete(stored));
    return reading;
  }

  getArchivedSnapshot(record: AttemptRecord): WorkloadSnapshot {
    const { clusterUid, namespace, workloadUid: uid } = record;
    const workload = { metadata: { namespace, uid } };
    return toArchivedSnapshot(
      record,
      createWorkloadSeals(this.#sealer, clusterUid, workload),
    );
  }

  #buildVerifiedSnapshot(
    store: ClusterStore,
    stored: AgentWorkload,
    workflow: Workflow | undefined,
  ): LiveWorkload {
    const { name: cluster, clusterUid } = store;
    const { metadata, status = {} } = stored;
    const seals = createWorkloadSeals(this.#sealer, clusterUid, stored);
    const read = seals.readRequests(status);
    const { requests, stopRequest } = read;
    const attempt = status.attempt ?? stored.spec.attempt ?? 1;
    const request = requests.find(one => one.attempt === attempt);
    const start = workflow && seals.readStart(workflow, attempt);
    const spec = resolveStartedSpec(stored, start?.spec, request?.changes);
    const workload = { ...stored, spec };
    const requester = seals.getRequester(workload, attempt, read);
    const stop = getStopIntent(workload, attempt, stopRequest);
    return {
      store,
      workload,
      stored,
      workflow,
      ...read,
      seals,
      resource: {
        cluster,
        namespace: metadata.namespace,
        name: metadata.name,
        owner: spec.owner,
        requester: requester.kind === 'known' ? requester.by : undefined,
      },
      uid: metadata.uid,
      createdAt: metadata.creationTimestamp,
      attempt,
      stopping: stop !== undefined,
      spec,
      status,
      ...computeStanding(status),
      openGates: (status.gates ?? [])
        .filter(({ state }) => state === 'Waiting' && !stop)
        .map(gate => ({ gate, trusted: seals.getTrustedGate(gate) })),
      gates: () => toGateSnapshots(status, seals),
      feedback: request?.feedback,
      nextAttempt: requests.find(one => one.attempt > attempt)?.attempt,
      archived: false,
      clusterUid,
    };
  }
}

/** False if another workload has the name of the one that is meant. */
function matchesRefUid(
  workload: AgentWorkload | undefined,
  { uid }: WorkloadRef,
): workload is AgentWorkload {
  return (
    workload !== undefined && [undefined, workload.metadata.uid].includes(uid)
  );
}

/** The Workflow of a workload's current attempt, if Argo still has it. */
function findCurrentWorkflow(
  store: ClusterStore,
  { status }: AgentWorkload,
): Workflow | undefined {
  const named = status?.argoWorkflow;
  const workflow = named && store.workflows.get(named);
  return workflow?.metadata.uid === named?.uid ? workflow : undefined;
}

/**
 * The spec that a run started with. People with edit rights can change the spec in the cluster later; approvers must see
 * what the steps received.
 */
function resolveStartedSpec(
  { spec }: AgentWorkload,
  start: RunSpec | undefined,
  changes: RunChanges | undefined,
): AgentWorkloadSpec {
  const { attempt, shutdown } = spec;
  return {
    ...(start ?? applyRunChanges(spec, changes)),
    ...(attempt !== undefined && { attempt }),
    ...(shutdown !== undefined && { shutdown }),
  };
}
