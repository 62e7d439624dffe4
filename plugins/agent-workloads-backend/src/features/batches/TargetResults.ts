import type { BatchTarget } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { LRUCache } from 'lru-cache';
import {
  getRunFiles,
  type ReadOptions,
} from '../../core/api/artifacts/readArtifacts';
import type { AllowedWorkloads } from '../../core/api/permissions/WorkloadPermissions';
import { loadAttempt } from '../../core/api/read/loadAttempt';
import type { WorkloadSnapshot } from '../../core/api/read/WorkloadSnapshot';
import { getErrorMessage } from '../../core/domain/text';
import { timedBy } from '../../core/runtime/timedBy';
import { RunFiles } from '../../core/storage/runFiles/RunFiles';
import { toArchivedRun } from '../../core/storage/runFiles/storedRun';
import type { CallContext } from '../../core/api/callers/CallerResolver';
import type { BatchServices } from './services';
import { findReported, type TrackedPullRequest } from '../pullRequests';

export type TargetResult = Pick<
  BatchTarget,
  'message' | 'url' | 'failedCheck'
> & {
  hasFailed?: boolean;
  /** The pull request that the run opened or updated. The tracker may not know that yet. */
  reported?: TrackedPullRequest;
};

const MAX_CACHE_ENTRIES = 5_000;
const RETRY_INTERVAL_MS = 30_000;

/** What the steps of runs reported. That doesn't change, so each replica reads it once. */
export class TargetResults {
  readonly #services: BatchServices;
  readonly #cache: LRUCache<string, Promise<TargetResult>>;

  constructor(services: BatchServices) {
    this.#services = services;
    this.#cache = new LRUCache({
      max: MAX_CACHE_ENTRIES,
      ...timedBy(services.clock, RETRY_INTERVAL_MS),
    });
  }

  get(run: WorkloadSnapshot, signal: AbortSignal): Promise<TargetResult> {
    const key = `${run.clusterUid} ${run.uid} ${run.attempt}`;
    return this.#getCached(key, 'the result', () => this.#read(run, signal));
  }

  /** Whether the proposal at the run's last gate reports a failed check. */
  async getCheck(
    context: CallContext<BatchServices> & ReadOptions,
    { resource, uid, attempt, status }: WorkloadSnapshot,
    readable: AllowedWorkloads,
  ): Promise<TargetResult> {
    const gate = status.gates?.at(-1);
    if (!gate?.proposalDigest || gate.nothingFound) return {};
    return this.#getCached(
      `${uid} ${gate.proposalDigest}`,
      'the proposal',
      async () => {
        context.signal.throwIfAborted();
        const snapshot = await loadAttempt(
          context,
          { ...resource, uid, attempt },
          readable,
        );
        const proposal = await getRunFiles(
          context,
          snapshot,
        ).readVerifiedProposal(gate);
        if (!proposal) throw new Error('it is gone or has changed');
        const [check] = proposal.actions.flatMap(
          ({ evidence }) => evidence?.failedCheck ?? [],
        );
        return { failedCheck: check?.message };
      },
    );
  }

  #getCached(
    key: string,
    subject: string,
    read: () => Promise<TargetResult>,
  ): Promise<TargetResult> {
    const cached = this.#cache.get(key);
    if (cached) return cached;
    const result: Promise<TargetResult> = read().catch(error => {
      this.#cache.set(key, result);
      return { message: `Can't read ${subject}: ${getErrorMessage(error)}` };
    });
    this.#cache.set(key, result, { ttl: 0 });
    return result;
  }

  async #read(
    { clusterUid, uid: workloadUid, attempt, resource }: WorkloadSnapshot,
    signal: AbortSignal,
  ): Promise<TargetResult> {
    const { history, execution, artifactTimeoutMs: timeoutMs } = this.#services;
    signal.throwIfAborted();
    const record = await history.get({ clusterUid, workloadUid, attempt });
    if (!record?.workflow) throw new Error("History doesn't have the run");
    const reports = await new RunFiles(
      this.#services.getArtifactStore(resource),
      toArchivedRun(record, record.workflow.uid),
      { timeoutMs, signal, execution },
    ).readResults();
    const all = reports.flatMap(({ result }) => result.done);
    // Steps may try an action again after it failed.
    const failed = all.find(
      ({ id }) => !all.some(other => other.id === id && other.ok),
    );
    if (failed) return { hasFailed: true, message: failed.message };
    const problem = reports.find(({ result }) => result.problem)?.result;
    if (problem && record.phase === 'Completed')
      throw new Error(problem.problem);
    const done = all.filter(({ ok }) => ok);
    const { message, url } = done.find(one => one.url) ?? done.at(-1) ?? {};
    const urls = done.flatMap(one => one.url ?? []);
    return { message, url, reported: findReported(record, urls) };
  }
}
