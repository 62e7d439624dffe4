import {
  LABELS,
  type AgentWorkload,
  type AgentWorkloadSpec,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { WorkloadIdentity } from '../../core/api/read/withReplacement';
import type { LiveWorkload } from '../../core/api/read/LiveWorkloads';
import type { WorkloadSnapshot } from '../../core/api/read/WorkloadSnapshot';
import { verifyLaunchRequester } from '../../core/domain/workload/seals/launch';
import { computeSpecDigest } from '../../core/domain/workload/spec';
import type { BatchServices } from './services';
import { PullRequestStore, type WorkloadPullRequest } from '../pullRequests';
import { BatchStore, type BatchRecord, type TargetRecord } from './BatchStore';
import { getRunState, type RunState } from './getRunState';

export interface TargetStatus extends RunState {
  target: TargetRecord;
  run?: WorkloadSnapshot;
  /** Why the last action on this target failed. */
  error?: string;
}

export interface TargetProgress extends TargetStatus {
  tracked?: WorkloadPullRequest;
  /** Instead of `tracked`: a shared pull request whose current diff the target's owner hasn't approved. */
  unapproved?: WorkloadPullRequest;
}

export const listUids = ({ target, run }: TargetStatus): string[] =>
  [target.uid, run?.uid, target.otherUids].flatMap(uid => uid ?? []);

type ReaderServices = Pick<
  BatchServices,
  | 'clock'
  | 'clusters'
  | 'db'
  | 'history'
  | 'liveWorkloads'
  | 'sealer'
  | 'settings'
>;

/** A workload that is still missing from a healthy cache after this long was deleted. */
const MAX_CACHE_LAG_MS = 30_000;

/** Finds the workloads of batches. Anyone who edits workloads can copy the label, so it only says where to look. */
export class BatchReader {
  readonly store: BatchStore;
  readonly #pullRequests: PullRequestStore;
  readonly #services: ReaderServices;

  constructor(services: ReaderServices) {
    this.store = new BatchStore(services.db);
    this.#pullRequests = new PullRequestStore(services);
    this.#services = services;
  }

  /** Undefined unless the batch in the workload's label has launched it. */
  async findMembership({
    metadata,
  }: AgentWorkload): Promise<
    { batch: BatchRecord; target: TargetRecord } | undefined
  > {
    const id = metadata.labels?.[LABELS.batch];
    const batch = id ? await this.store.get(id) : undefined;
    const target = batch?.targets.find(({ name }) => name === metadata.name);
    const live = batch && target && this.findLive(batch, target);
    return batch && target && live?.uid === metadata.uid
      ? { batch, target }
      : undefined;
  }

  findLive(batch: BatchRecord, target: TargetRecord): LiveWorkload | undefined {
    const { clusters, liveWorkloads } = this.#services;
    if (!clusters.has(batch.launch.cluster)) return undefined;
    const live = liveWorkloads.find({ ...batch.launch, name: target.name });
    if (!live || !worksOnTarget(batch, target, live.spec)) return undefined;
    // The uid is recorded only after all launches of a request.
    const { uid, launchingBy = uid ? undefined : batch.createdBy } = target;
    const isMember =
      uid === live.uid ||
      (live.batch === batch.id && this.#isLaunchedBy(live, launchingBy));
    return isMember ? live : undefined;
  }

  /** The uids of the workloads that the batch has launched, by entity ref, even if a crash kept it from recording them. */
  listLaunched(batch: BatchRecord): Map<string, string> {
    return new Map(
      batch.targets.flatMap(target => {
        const uid = this.findLive(batch, target)?.uid ?? target.uid;
        return uid ? [[target.entityRef, uid] as const] : [];
      }),
    );
  }

  /** Sets `continuedIn` from what newer copies have launched, so that it holds before they have recorded it. */
  async withReplacements(batch: BatchRecord): Promise<BatchRecord> {
    const newest = new Map<string, string>();
    for await (const copy of this.store.listRelated(batch)) {
      if (copy.id === batch.id) break;
      for (const entityRef of this.listLaunched(copy).keys())
        if (!newest.has(entityRef)) newest.set(entityRef, copy.id);
    }
    const targets = batch.targets.map(target => ({
      ...target,
      continuedIn: newest.get(target.entityRef) ?? target.continuedIn,
    }));
    return { ...batch, targets };
  }

  /** The ID of the batch that has replaced this workload, which may have left the cluster. */
  async findReplacement({
    metadata,
  }: WorkloadIdentity): Promise<string | undefined> {
    const id = metadata.labels?.[LABELS.batch];
    const batch = id ? await this.store.get(id) : undefined;
    const target = batch?.targets.find(({ name }) => name === metadata.name);
    if (!batch || !target) return undefined;
    const { uid } = this.findLive(batch, target) ?? target;
    if (uid !== metadata.uid) return undefined;
    const { targets } = await this.withReplacements(batch);
    return targets.find(({ name }) => name === target.name)?.continuedIn;
  }

  /** Records a workload's uid if a crash kept its batch from doing so. Until then, only the resource's seal proves that it belongs. */
  async recordLaunch(workload: AgentWorkload): Promise<void> {
    const { uid, creationTimestamp: at } = workload.metadata;
    const member = await this.findMembership(workload);
    if (!member || member.target.uid === uid) return;
    const { batch, target } = member;
    const change: Partial<TargetRecord> = {
      uid,
      ...(target.uid && { otherUids: [target.uid] }),
      requested: { attempt: 1, at },
      launchedBy: target.launchingBy,
      launchingBy: undefined,
    };
    await this.store.update(batch, new Map([[target.entityRef, change]]));
  }

  /** Why the target's workload may no longer have the spec that the batch launched it with. */
  findSpecProblem(
    batch: BatchRecord,
    target: TargetRecord,
  ): string | undefined {
    const { launchedBy = batch.createdBy, launchingBy } = target;
    const live = this.findLive(batch, target);
    if (!live) return undefined;
    const { sealer } = this.#services;
    const seal = verifyLaunchRequester(sealer, live.clusterUid, live.stored);
    // A seal doesn't name its key, so these two look the same.
    if (seal.kind === 'forged')
      return "the run's integrity key was removed, or it was changed outside Backstage";
    const isUnchanged =
      seal.kind === 'known' &&
      [launchedBy, launchingBy].includes(seal.by) &&
      computeSpecDigest(live.spec) === computeSpecDigest(live.stored.spec);
    return isUnchanged ? undefined : 'somebody changed the run';
  }

  #isLaunchedBy(live: LiveWorkload, by: string | undefined): boolean {
    const { sealer } = this.#services;
    const seal = verifyLaunchRequester(sealer, live.clusterUid, live.stored);
    return seal.kind === 'known' && seal.by === by;
  }

  /** Reads the caches, and makes at most one request to the archive. */
  async readTargets(batch: BatchRecord): Promise<TargetStatus[]> {
    const live = batch.targets.map(target => this.findLive(batch, target));
    const missing = batch.targets.filter((_, index) => !live[index]);
    const archived = await this.#listArchived(batch, missing);
    return batch.targets.map((target, index) => {
      const run =
        live[index] ??
        archived.find(
          ({ uid, resource, spec }) =>
            (target.uid
              ? uid === target.uid
              : resource.name === target.name &&
                resource.requester ===
                  (target.launchingBy ?? batch.createdBy)) &&
            worksOnTarget(batch, target, spec),
        );
      const status = run
        ? getRunState(target, run)
        : this.#getMissingState(batch, target);
      const { state, attempt, message } = target.error ?? {};
      const isCurrent = state === status.state && attempt === status.attempt;
      return { ...status, target, run, ...(isCurrent && { error: message }) };
    });
  }

  /** Adds each target's pull request: one that was merged, or else the latest. */
  async readProgress(batch: BatchRecord): Promise<TargetProgress[]> {
    const targets = await this.readTargets(batch);
    const all = await this.#pullRequests.listByWorkloads(
      targets.flatMap(listUids),
    );
    return targets.map(status => {
      const uids = listUids(status);
      const own = all.filter(({ uid }) => uids.includes(uid));
      const approved = own.filter(({ isApproved }) => isApproved);
      if (approved.length === 0) return { ...status, unapproved: own[0] };
      const merged = approved.find(
        ({ pullRequest }) => pullRequest.state === 'merged',
      );
      return { ...status, tracked: merged ?? approved[0] };
    });
  }

  /** Deletes old batches that have neither a workload nor a recently checked pull request, and the old pull requests that no batch shows. */
  async prune(before: Date): Promise<void> {
    const keptUids = new Set<string>();
    await this.store.prune(before, async batch => {
      const { cluster, namespace } = batch.launch;
      const store = this.#services.clusters.get(cluster);
      const mayHaveRuns = store?.resolve(namespace, ['workloads']).problem;
      const targets = await this.readProgress(batch);
      const isInUse =
        mayHaveRuns !== undefined ||
        targets.some(
          ({ run, tracked }) =>
            run || new Date(tracked?.pullRequest.checkedAt ?? 0) >= before,
        );
      if (isInUse) targets.flatMap(listUids).forEach(uid => keptUids.add(uid));
      return isInUse;
    });
    await this.#pullRequests.prune(before, keptUids);
  }

  /** Why the cache may lack workloads of the batch. */
  findCacheProblem({ launch }: BatchRecord): string | undefined {
    const store = this.#services.clusters.get(launch.cluster);
    if (!store) return `the cluster ${launch.cluster} isn't configured`;
    const { isListed, problem } = store.resolve(launch.namespace, [
      'workloads',
    ]);
    return isListed
      ? problem?.message
      : `the namespace ${launch.namespace} hasn't been read`;
  }

  async #listArchived(
    { launch }: BatchRecord,
    targets: readonly TargetRecord[],
  ): Promise<WorkloadSnapshot[]> {
    if (targets.length === 0) return [];
    const { history, liveWorkloads } = this.#services;
    const { items } = await history.list({
      filter: {
        allOf: [
          { column: 'cluster', values: [launch.cluster] },
          { column: 'namespace', values: [launch.namespace] },
          { column: 'name', values: targets.map(({ name }) => name) },
        ],
      },
      // Later workloads can reuse a name.
      sort: 'created',
      limit:
        2 * targets.length + targets.flatMap(one => one.otherUids ?? []).length,
    });
    // The archive doesn't follow a run that is under way.
    return items
      .filter(({ ended }) => ended)
      .map(record => liveWorkloads.getArchivedSnapshot(record));
  }

  #getMissingState(batch: BatchRecord, target: TargetRecord): RunState {
    const { requested, error, stoppedAttempt } = target;
    if (!requested)
      return error
        ? { state: 'Refused', attempt: 0, message: error.message }
        : { state: 'NotLaunched', attempt: 0 };
    const { attempt, at } = requested;
    const problem = this.findCacheProblem(batch);
    if (problem) {
      const message = `Can't read the run: ${problem}`;
      return { state: 'Unknown', attempt, message };
    }
    if (stoppedAttempt) return { state: 'Stopped', attempt };
    const age = this.#services.clock.now().getTime() - Date.parse(at);
    if (age < MAX_CACHE_LAG_MS) return { state: 'Queued', attempt };
    const message =
      'The run was deleted or changed, and History has no outcome for this target';
    return { state: 'Unknown', attempt, message };
  }
}

function worksOnTarget(
  { targetParameter }: BatchRecord,
  { entityRef }: TargetRecord,
  { orchestration }: AgentWorkloadSpec,
): boolean {
  return orchestration.parameters?.[targetParameter] === entityRef;
}
