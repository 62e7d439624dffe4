import {
  ANNOTATIONS,
  isFinalPhase,
  LABELS,
  type AgentWorkload,
  type AgentWorkloadSpec,
  type RunChanges,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { listAttemptAuthors } from '../../domain/gate/authors';
import type { Workflow } from '../../domain/argo/types';
import { readArgoTitle } from '../../domain/argo/argoTitle';
import {
  createWorkloadSeals,
  type VerifiedRequests,
  type WorkloadSeals,
} from '../../domain/workload/seals/WorkloadSeals';
import { getTargetRef } from '../../domain/pipeline/target';
import { applyRunChanges, type RunSpec } from '../../domain/workload/spec';
import { readScheduledTime } from '../../domain/argo/scheduledTime';
import {
  findScheduledTime,
  readRunNow,
} from '../../domain/workload/findScheduledTime';
import { getStopIntent } from '../../domain/workload/stop';
import { getAttemptBeginning } from '../../domain/workload/getAttemptBeginning';
import { computeStanding } from '../../domain/workload/standing';
import { requireNamespace } from '../../kube/namespaces/requireNamespace';
import {
  getConnection,
  findKnownConnection,
} from '../../kube/namespaces/getConnection';
import type { AttemptRecord, History } from '../../storage/history/History';
import type { Lineage } from '../../domain/workload/lineage';
import type { Sealer } from '../../domain/workload/seals/Sealer';
import type { ClusterStore } from '../../kube/ClusterStore';
import {
  findPipelineTemplate,
  findWorkloadTemplate,
} from '../../kube/templates';
import type { WorkloadRef } from '../permissions/resource';
import {
  createWorkloadNotFoundError,
  type AllowedWorkloads,
} from '../permissions/WorkloadPermissions';
import { getClusterOrThrow, type Clusters } from '../../kube/Clusters';
import type { PipelineTitleLookup } from './collectFilterValues';
import { explainLastState } from './explainLastState';
import { getPrivateKind } from '../../domain/workload/runReaders';
import { LiveReaders } from './LiveReaders';
import { WorkloadIndex } from './WorkloadIndex';
import {
  toArchivedSnapshot,
  toGateSnapshots,
  type WorkloadSnapshot,
} from './WorkloadSnapshot';
import {
  isExternalRun,
  findSubmitter,
  getExternalWorkloadName,
  getRunCreationTime,
} from '../../domain/workload/externalRun';
import { getRunKind, getArchivedKind } from '../../domain/run/runKind';
import { readSuspension } from '../../domain/run/start/suspension';
import { getOriginalAttempt } from '../../domain/run/attempts';
import { KUBERNETES_ID_LABEL } from '../../domain/run/kubernetesId';
import { readTrigger } from '../../domain/run/triggerLabels';

/** A workload from a cluster's cache, with the spec that its current run started with. */
export interface LiveWorkload extends WorkloadSnapshot, VerifiedRequests {
  store: ClusterStore;
  workload: AgentWorkload;
  /** The same workload as it is in the cluster. */
  stored: AgentWorkload;
  /** The Workflow of the current attempt, if Argo still has it. */
  workflow?: Workflow;
  /** The retry that began the current attempt, or that will begin the next. */
  retry?: { attempt: number; by?: string };
  /** What the current attempt inherits from earlier ones, while Argo has its Workflow. */
  lineage?: Lineage;
  /** Seals what the backend writes to this workload. */
  seals: WorkloadSeals;
}

/**
 * Reads the workloads of all clusters and verifies the seals on what the backend recorded. The
 * API's services trust the result.
 */
export class LiveWorkloads {
  readonly #clusters: Clusters;
  readonly #sealer: Sealer;
  /**
   * Verifying seals for each row would cost more than the list itself, so cache the result. Cached
   * objects are immutable.
   */
  readonly #snapshots = new WeakMap<AgentWorkload, LiveWorkload>();
  /** The Workflow that each snapshot was built from. */
  readonly #sources = new WeakMap<AgentWorkload, Workflow | undefined>();
  readonly #history: Pick<History, 'get'>;
  /** Archive lookups of the specs that finished runs started with. */
  readonly #startedSpecLoads = new WeakMap<AgentWorkload, Promise<void>>();
  readonly #readers: LiveReaders;
  /** The index of all live workloads, for list queries. */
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
    this.#readers = new LiveReaders({
      ...options,
      onChange: ref => this.list.invalidate(ref),
    });
  }

  hasCluster(cluster: string): boolean {
    return this.#clusters.has(cluster);
  }

  /** An unknown cluster is no error, because History keeps the runs of one that was removed from the config. */
  find(ref: WorkloadRef): LiveWorkload | undefined {
    const store = this.#clusters.get(ref.cluster);
    if (!store) return undefined;
    const workload = store.workloads.get(ref);
    return matchesRefUid(workload, ref)
      ? this.getSnapshot(store, workload)
      : undefined;
  }

  /**
   * Like `find`, but queries the API server on a cache miss, because the workload may be new. Does
   * so only while the namespace's watch is healthy.
   */
  async read(ref: WorkloadRef): Promise<LiveWorkload | undefined> {
    const store = this.#clusters.get(ref.cluster);
    if (!store) return undefined;
    const found = this.find(ref);
    if (found) {
      await Promise.all([
        this.#loadStartedSpec(found),
        this.#readers.load(found),
      ]);
      return this.find(ref);
    }
    const { kind, problem } = store.resolve(ref.namespace, ['workloads']);
    if (kind === 'unmanaged' || problem) return undefined;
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
    const owner = findKnownConnection(this.#clusters, ref)?.owner;
    requireNamespace(store, ref.namespace, 'write', {
      isHidden: () =>
        !readable.includes(this.find(ref)?.resource ?? { ...ref, owner }),
      notFound: () => createWorkloadNotFoundError(ref),
    });
    const workload = await store.readWorkload(ref);
    if (!matchesRefUid(workload, ref)) throw createWorkloadNotFoundError(ref);
    await this.#loadStartedSpec(this.getSnapshot(store, workload));
    const found = this.getSnapshot(store, workload);
    if (!readable.includes(found.resource)) await this.#readers.load(found);
    if (!readable.includes(found.resource))
      throw createWorkloadNotFoundError(ref);
    return found;
  }

  /** The workload that launched or follows a Workflow, while that Workflow is cached. */
  findByWorkflow(
    cluster: string,
    ref: { namespace: string; name: string },
  ): LiveWorkload | undefined {
    const store = this.#clusters.get(cluster);
    const external = store?.externalWorkflows.get(ref);
    const name = external
      ? getExternalWorkloadName(external.metadata)
      : store?.workflows.get(ref)?.metadata.labels?.[LABELS.workload];
    return name
      ? this.find({ cluster, namespace: ref.namespace, name })
      : undefined;
  }

  /** Throws if the workload may exist although the cache does not have it. */
  assertMissing({ cluster, namespace }: WorkloadRef): void {
    const store = getClusterOrThrow(this.#clusters, cluster);
    requireNamespace(store, namespace, 'read', {
      kinds: ['workloads'],
      mustBeCurrent: true,
    });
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
      store && findPipelineTemplate(store, { namespace, pipeline: name });
    const { annotations, creationTimestamp = '' } = template?.metadata ?? {};
    const isLater = createdAt !== undefined && creationTimestamp > createdAt;
    if (isLater) return undefined;
    return store?.resolve(namespace, []).kind === 'connected'
      ? readArgoTitle({ annotations })
      : annotations?.[ANNOTATIONS.title];
  }

  getSnapshot(store: ClusterStore, stored: AgentWorkload): LiveWorkload {
    const workflow = findRecordedWorkflow(store, stored);
    const cached = this.#snapshots.get(stored);
    if (cached && this.#sources.get(stored) === workflow) return cached;
    const live = this.#buildVerifiedSnapshot(store, stored, workflow);
    this.#sources.set(stored, workflow);
    this.#snapshots.set(stored, live);
    void this.#readers.load(live);
    // The spec was changed for the next attempt. Load the original in the background, so that lists
    // catch up shortly.
    if (
      !live.resource.requester &&
      ANNOTATIONS.requestedBy in (stored.metadata.annotations ?? {})
    )
      this.#loadStartedSpec(live).catch(() => {});
    return live;
  }

  /**
   * Argo deletes finished Workflows, and with them the spec that they started with. After that,
   * only the archive has it.
   */
  #loadStartedSpec(live: LiveWorkload): Promise<void> {
    const { stored, status, workflow, clusterUid, attempt } = live;
    if (workflow || !isFinalPhase(status.phase)) return Promise.resolve();
    const cached = this.#startedSpecLoads.get(stored);
    if (cached) return cached;
    const key = { clusterUid, workloadUid: live.uid, attempt };
    const loading = this.#history.get(key).then(record => {
      if (!record) return;
      const { spec, owner, requester } = record;
      const kind = getArchivedKind(record);
      const privateKind = getPrivateKind(kind, spec);
      this.#snapshots.set(stored, {
        ...live,
        kind,
        spec,
        workload: { ...live.workload, spec },
        target: () => record.target,
        scheduledTime: live.scheduledTime ?? record.scheduledTime,
        resource: { ...live.resource, owner, requester, privateKind },
      });
      this.list.invalidate(live.resource);
    });
    this.#startedSpecLoads.set(stored, loading);
    loading.catch(() => this.#startedSpecLoads.delete(stored));
    return loading;
  }

  getArchivedSnapshot(record: AttemptRecord): WorkloadSnapshot {
    const { clusterUid, namespace, workloadUid: uid } = record;
    const workload = { metadata: { namespace, uid } };
    const seals = createWorkloadSeals(this.#sealer, clusterUid, workload);
    return {
      ...toArchivedSnapshot(record, seals),
      unfollowedReason: explainLastState(this.#clusters, record),
    };
  }

  #buildVerifiedSnapshot(
    store: ClusterStore,
    stored: AgentWorkload,
    recorded: Workflow | undefined,
  ): LiveWorkload {
    const { name: cluster, clusterUid } = store;
    const { metadata, status = {} } = stored;
    const seals = createWorkloadSeals(this.#sealer, clusterUid, stored);
    const read = seals.readRequests(status);
    const { requests, stopRequest } = read;
    const attempt = status.attempt ?? stored.spec.attempt ?? 1;
    const original = status.argoWorkflow ? getOriginalAttempt(status) : attempt;
    const request = requests.find(item => item.attempt === original);
    const retry = recorded && readRetry(recorded, seals);
    // Around a retry, the two caches can be at different attempts.
    const isOtherAttempt = retry
      ? retry.attempt !== attempt
      : original !== attempt &&
        recorded?.status?.finishedAt &&
        seals.readStart(recorded, original);
    const workflow = isOtherAttempt ? undefined : recorded;
    const start = workflow && seals.readStart(workflow, attempt);
    const spec = resolveStartedSpec(stored, start?.spec, request?.changes);
    const workload = { ...stored, spec };
    const requester = seals.getRequester(workload, attempt, read, start);
    const lineage = seals.getLineage(workload, { attempt, original }, start);
    const stopping = Boolean(
      getStopIntent(workload, attempt, stopRequest) ??
      metadata.deletionTimestamp,
    );
    const connection = getConnection(store, metadata.namespace);
    const kind = getRunKind(stored, { start, workflow, connection });
    const createdAt = getRunCreationTime(stored, status);
    return {
      store,
      kind,
      workload,
      stored,
      workflow,
      connection,
      retry,
      ...read,
      seals,
      resource: {
        cluster,
        namespace: metadata.namespace,
        name: metadata.name,
        owner: spec.owner,
        requester: requester.kind === 'known' ? requester.by : undefined,
        pipeline: spec.orchestration.workflowTemplateRef.name,
        privateKind: getPrivateKind(kind, spec),
        readers: this.#readers.collect(store, stored),
      },
      uid: metadata.uid,
      createdAt,
      beganAt: getAttemptBeginning({ attempt, createdAt, status }),
      attempt,
      stopping,
      spec,
      status,
      ...computeStanding(status),
      openGates: (status.gates ?? [])
        .filter(({ state }) => state === 'Waiting' && !stopping)
        .map(gate => ({ gate, trusted: seals.getTrustedGate(gate) })),
      gates: () => toGateSnapshots(status, seals),
      feedback: request?.feedback,
      target: () =>
        start || kind.usesConnection
          ? start?.target?.entityRef
          : getTargetRef(findWorkloadTemplate(store, workload), spec),
      batch: metadata.labels?.[LABELS.batch],
      lineage,
      authors: listAttemptAuthors(stored, lineage),
      schedule: metadata.labels?.[LABELS.schedule],
      ...readRunNow(metadata),
      scheduledTime: findScheduledTime(
        stored,
        recorded && readScheduledTime(recorded.metadata),
      ),
      timeZone: metadata.annotations?.[ANNOTATIONS.timeZone],
      ...(!kind.isLaunched && {
        trigger: readTrigger(metadata),
        submitter: findSubmitter(stored),
        recordedKubernetesId: metadata.labels?.[KUBERNETES_ID_LABEL],
      }),
      nextAttempt: [retry, ...requests].find(
        item => item && item.attempt > attempt,
      )?.attempt,
      archived: false,
      clusterUid,
    };
  }
}

/** False if the workload has the requested name but a different uid. */
function matchesRefUid(
  workload: AgentWorkload | undefined,
  { uid }: WorkloadRef,
): workload is AgentWorkload {
  return (
    workload !== undefined && [undefined, workload.metadata.uid].includes(uid)
  );
}

function readRetry(
  workflow: Workflow,
  seals: WorkloadSeals,
): LiveWorkload['retry'] {
  const { attempt, retry } = readSuspension(workflow) ?? {};
  return attempt && retry
    ? { attempt, by: seals.readStart(workflow, attempt)?.terms.requester }
    : undefined;
}

/** The Workflow that a workload's status names, if Argo still has it. */
function findRecordedWorkflow(
  store: ClusterStore,
  workload: AgentWorkload,
): Workflow | undefined {
  const workflowRef = workload.status?.argoWorkflow;
  const workflows = isExternalRun(workload)
    ? store.externalWorkflows
    : store.workflows;
  const workflow = workflowRef && workflows.get(workflowRef);
  return workflow?.metadata.uid === workflowRef?.uid ? workflow : undefined;
}

/**
 * The spec that a run started with. Users with edit permissions can change the spec in the cluster later; approvers must see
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
