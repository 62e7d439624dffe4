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
  sealsOf,
  type ReadRequests,
  type WorkloadSeals,
} from '../../domain/seals/WorkloadSeals';
import { withChanges, type RunSpec } from '../../domain/workload/spec';
import { stopOf } from '../../domain/workload/stop';
import { standingOf } from '../../domain/workload/standing';
import type { AttemptRecord, History } from '../../storage/history/History';
import type { Sealer } from '../../domain/seals/Sealer';
import type { ClusterStore } from '../../kube/ClusterStore';
import type { WorkloadRef } from '../permissions/resource';
import {
  noSuchWorkload,
  type Allowed,
} from '../permissions/WorkloadPermissions';
import { assertListed, clusterNamed, type Clusters } from '../../kube/Clusters';
import type { TitleOf } from './filterValues';
import { LiveList } from './LiveList';
import { seenArchived, seenGates, type SeenWorkload } from './SeenWorkload';

/** A workload from a cluster's cache, with the spec that its current run started with. */
export interface LiveWorkload extends SeenWorkload, ReadRequests {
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
  readonly list: LiveList<LiveWorkload>;

  constructor(options: {
    clusters: Clusters;
    sealer: Sealer;
    history: Pick<History, 'get'>;
  }) {
    this.#clusters = options.clusters;
    this.#sealer = options.sealer;
    this.#history = options.history;
    this.list = new LiveList(this.#clusters, ref => this.find(ref));
  }

  knows(cluster: string): boolean {
    return this.#clusters.has(cluster);
  }

  find(ref: WorkloadRef): LiveWorkload | undefined {
    const store = clusterNamed(this.#clusters, ref.cluster);
    const workload = store.workloads.get(ref);
    return isMeant(workload, ref) ? this.see(store, workload) : undefined;
  }

  /**
   * Like `find`, but asks the cluster if its cache has no such workload: it may be new. Does so only while the watch of
   * the namespace works.
   */
  async read(ref: WorkloadRef): Promise<LiveWorkload | undefined> {
    const store = clusterNamed(this.#clusters, ref.cluster);
    const found = this.find(ref);
    const heard =
      store.watches(ref.namespace) && !store.workloads.problemIn(ref.namespace);
    if (found) {
      await this.#readStart(found);
      return this.find(ref);
    }
    if (!heard) return undefined;
    const workload = await store.readWorkload(ref);
    return isMeant(workload, ref) ? this.see(store, workload) : undefined;
  }

  /** Reads from the cluster, not from its cache: a write must go to the same version that was checked. */
  async readNow(
    ref: WorkloadRef,
    { readable }: { readable: Pick<Allowed, 'includes'> },
  ): Promise<LiveWorkload> {
    const store = clusterNamed(this.#clusters, ref.cluster);
    if (store.writeProblem)
      throw new ServiceUnavailableError(store.writeProblem);
    const workload = store.watches(ref.namespace)
      ? await store.readWorkload(ref)
      : undefined;
    if (!isMeant(workload, ref)) throw noSuchWorkload(ref);
    await this.#readStart(this.see(store, workload));
    const found = this.see(store, workload);
    if (!readable.includes(found.resource)) throw noSuchWorkload(ref);
    return found;
  }

  /** Throws if the workload may exist although the cache does not have it. */
  assertMissing({ cluster, namespace }: WorkloadRef): void {
    const store = clusterNamed(this.#clusters, cluster);
    assertListed(store, namespace);
    const problem = store.workloads.problemIn(namespace);
    if (problem) {
      throw new ServiceUnavailableError(
        `The portal can't read the namespace "${namespace}" of the cluster "${cluster}" now: ${problem}. Try again in a moment`,
      );
    }
  }

  /** A pipeline's title. Undefined if it has none or was deleted. */
  titleOf({
    cluster,
    namespace,
    pipeline: name,
    createdAt,
  }: Parameters<TitleOf>[0]): string | undefined {
    const store = this.#clusters.get(cluster);
    const template =
      store?.templates.get({ namespace, name }) ??
      store?.clusterTemplates?.get({ namespace: '', name });
    const { annotations, creationTimestamp = '' } = template?.metadata ?? {};
    const isLater = createdAt !== undefined && creationTimestamp > createdAt;
    return isLater ? undefined : annotations?.[ANNOTATIONS.title];
  }

  see(store: ClusterStore, stored: AgentWorkload): LiveWorkload {
    const workflow = currentWorkflow(store, stored);
    const known = this.#seen.get(stored);
    if (known && known.workflow === workflow) return known;
    const live = this.#prove(store, stored, workflow);
    this.#seen.set(stored, live);
    // Somebody changed the spec for the next attempt. Lists know more a moment later.
    if (
      !live.resource.requester &&
      ANNOTATIONS.requestedBy in (stored.metadata.annotations ?? {})
    )
      this.#readStart(live).catch(() => {});
    return live;
  }

  /** Argo deletes ended runs, and with them what they started with. From then on, only the archive knows it. */
  #readStart(live: LiveWorkload): Promise<void> {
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
      this.list.changed(live.resource);
    });
    this.#started.set(stored, reading);
    reading.catch(() => this.#started.delete(stored));
    return reading;
  }

  seeArchived(record: AttemptRecord): SeenWorkload {
    const { clusterUid, namespace, workloadUid: uid } = record;
    const workload = { metadata: { namespace, uid } };
    return seenArchived(record, sealsOf(this.#sealer, clusterUid, workload));
  }

  #prove(
    store: ClusterStore,
    stored: AgentWorkload,
    workflow: Workflow | undefined,
  ): LiveWorkload {
    const { name: cluster, clusterUid } = store;
    const { metadata, status = {} } = stored;
    const seals = sealsOf(this.#sealer, clusterUid, stored);
    const read = seals.readRequests(status);
    const { requests, stopRequest } = read;
    const attempt = status.attempt ?? stored.spec.attempt ?? 1;
    const request = requests.find(one => one.attempt === attempt);
    const start = workflow && seals.readStart(workflow, attempt);
    const spec = startedSpec(stored, start?.spec, request?.changes);
    const workload = { ...stored, spec };
    const requester = seals.requesterOf(workload, attempt, read);
    const stop = stopOf(workload, attempt, stopRequest);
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
      ...standingOf(status),
      openGates: (status.gates ?? [])
        .filter(({ state }) => state === 'Waiting' && !stop)
        .map(gate => ({ gate, trusted: seals.provenGate(gate) })),
      gates: () => seenGates(status, seals),
      feedback: request?.feedback,
      nextAttempt: requests.find(one => one.attempt > attempt)?.attempt,
      archived: false,
      clusterUid,
    };
  }
}

/** False if another workload has the name of the one that is meant. */
function isMeant(
  workload: AgentWorkload | undefined,
  { uid }: WorkloadRef,
): workload is AgentWorkload {
  return (
    workload !== undefined && [undefined, workload.metadata.uid].includes(uid)
  );
}

/** The Workflow of a workload's current attempt, if Argo still has it. */
function currentWorkflow(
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
function startedSpec(
  { spec }: AgentWorkload,
  start: RunSpec | undefined,
  changes: RunChanges | undefined,
): AgentWorkloadSpec {
  const { attempt, shutdown } = spec;
  return {
    ...(start ?? withChanges(spec, changes)),
    ...(attempt !== undefined && { attempt }),
    ...(shutdown !== undefined && { shutdown }),
  };
}
