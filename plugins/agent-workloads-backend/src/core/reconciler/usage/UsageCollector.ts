import { stringifyError } from '@backstage/errors';
import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { LoggerService } from '@backstage/backend-plugin-api';
import type { ObservedWorkload } from '../../domain/workload/observed';
import { repeat } from '../../runtime/repeat';
import type { Service } from '../../runtime/Service';
import { mapLimited } from '../../storage/runFiles/mapLimited';
import { readFile } from '../../storage/runFiles/readFile';
import { findLogWait } from '../../domain/workload/deletion';
import { isEnding, listSteps } from './listSteps';
import { MAX_USAGE_BYTES, parseUsage } from './parseUsage';
import { toModelUsage, type PipelineScope } from '../../storage/usage/usage';
import type {
  StepRecord,
  UsageStore,
  UsageLoss,
} from '../../storage/usage/UsageStore';
import type { Clock } from '../../runtime/Clock';
import type { WakeWorkloads } from '../../admission/admission';
import { type Clusters, getClusterOrThrow } from '../../kube/Clusters';
import type { Sealer } from '../../domain/workload/seals/Sealer';
import type { DomainSettings } from '../../domain/workload/settings';
import { listStepsInCluster } from './listStepsInCluster';
import { addDays, toLocalDay } from '../../domain/rules/days';

const RETRY_INTERVAL_MS = 60_000;
const READ_CONCURRENCY = 8;

interface Options {
  store: UsageStore;
  clusters: Clusters;
  sealer: Sealer;
  settings: DomainSettings;
  artifactTimeoutMs: number;
  getArtifactStore(ref: {
    cluster: string;
    namespace: string;
  }): ArtifactStore | undefined;
  clock: Clock;
  logger: LoggerService;
}

/** Reads each usage file once. It stores the location first, so that the file outlasts an S3 outage and its workload. */
export class UsageCollector {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async get(workloadUid: string, attempt: number) {
    return summarize(await this.#options.store.listSteps(workloadUid, attempt));
  }

  async observe(observed: ObservedWorkload, signal: AbortSignal) {
    const { stage, stop, workload, attempt, cluster } = observed;
    // A stop must not wait for S3 or the database. The reconcile that ends the run catches up.
    const isStopping = (stop && !isEnding(observed)) || findLogWait(observed);
    if (stage === 'ended' || isStopping) return {};
    const { store, getArtifactStore } = this.#options;
    const { namespace, uid } = workload.metadata;
    const artifacts = getArtifactStore({ cluster, namespace });
    const steps = listSteps(observed, artifacts !== undefined);
    if (steps.length === 0) return {};
    try {
      await this.#collect(steps, signal);
      const stored = await store.listSteps(uid, attempt);
      const missing = stored.find(({ state }) => state === 'unread');
      return {
        usage: summarize(stored),
        usageUnavailable:
          missing && `S3 didn't return the usage file of step ${missing.step}`,
      };
    } catch (error) {
      if (isEnding(observed)) throw error;
      // The database's message can contain SQL, which doesn't belong on a page.
      this.#options.logger.warn('Failed to store usage', {
        error: stringifyError(error),
      });
      return { usageUnavailable: "the database didn't return the run's usage" };
    }
  }

  /** Counts what a restore has lost again, as far as its runs are still in the cluster. Safe to repeat. */
  async recount(
    { cluster, firstDay }: UsageLoss,
    only?: Omit<PipelineScope, 'cluster'>,
  ): Promise<void> {
    const { clusters, clock, getArtifactStore } = this.#options;
    const store = getClusterOrThrow(clusters, cluster);
    // After this, only the locations of the files are stored, and the retrier reads them.
    const signal = AbortSignal.timeout(RETRY_INTERVAL_MS);
    for (const workload of store.workloads.list(only?.namespace)) {
      const { namespace } = workload.metadata;
      const { name } = workload.spec.orchestration.workflowTemplateRef;
      if (only && name !== only.pipeline) continue;
      const attempts = await listStepsInCluster(store, workload, {
        ...this.#options,
        now: clock.now(),
        hasStore: getArtifactStore({ cluster, namespace }) !== undefined,
      });
      for (const steps of attempts)
        await this.#collect(steps, signal, firstDay);
    }
  }

  /** Reads the files that S3 didn't return earlier, also those of ended and deleted workloads, and recounts after a restore. */
  createRetrier(cluster: string, wake: WakeWorkloads): Service {
    const { store, clusters, settings, clock, logger } = this.#options;
    let stop: (() => void) | undefined;
    let recounted = '';
    const retry = async () => {
      const { workloads, workflows } = getClusterOrThrow(clusters, cluster);
      // Each new leader recounts, but not for ever: steps that were pruned since would count twice.
      const from = addDays(toLocalDay(clock.now(), settings.timeZone), -1);
      for (const loss of await store.listLosses({ cluster, from })) {
        if (loss.restoredAt <= recounted) continue;
        await this.recount(loss);
        if (workloads.synced && workflows.synced) recounted = loss.restoredAt;
      }
      const signal = AbortSignal.timeout(RETRY_INTERVAL_MS);
      const unread = await store.listUnread(cluster);
      await this.#readFiles(unread, signal);
      for (const { scope, workloadName: name } of unread)
        wake({ namespace: scope.namespace, name });
    };
    return {
      start() {
        stop = repeat(clock, RETRY_INTERVAL_MS, () =>
          retry().catch(error => logger.warn('Failed to retry usage', error)),
        );
      },
      stop: async () => stop?.(),
    };
  }

  /** Stores the steps of one attempt. An unknown step from before `firstDay` was counted, and has been pruned. */
  async #collect(
    steps: readonly StepRecord[],
    signal: AbortSignal,
    firstDay: string = '',
  ) {
    const { store, clock } = this.#options;
    const [first] = steps;
    if (!first) return;
    const list = () => store.listSteps(first.workloadUid, first.attempt);
    const known = new Map((await list()).map(step => [step.nodeId, step]));
    for (const step of steps) {
      const before = known.get(step.nodeId);
      if (before ? isNews(step, before) : step.scope.day >= firstDay)
        await store.save(step, clock.now());
    }
    const unread = (await list()).filter(({ state }) => state === 'unread');
    await this.#readFiles(unread, signal);
  }

  /** All files share one timeout, so that an outage can't use up a reconcile. */
  async #readFiles(steps: readonly StepRecord[], outer: AbortSignal) {
    const { store, clock, artifactTimeoutMs } = this.#options;
    const timeout = AbortSignal.timeout(artifactTimeoutMs);
    const signal = AbortSignal.any([outer, timeout]);
    await mapLimited(steps, READ_CONCURRENCY, async step => {
      if (signal.aborted) return;
      const usage = await this.#readFile(step, signal);
      const next = usage ? { ...step, usage, state: 'final' as const } : step;
      await store.save(next, clock.now());
    });
  }

  async #readFile(record: StepRecord, signal: AbortSignal) {
    const { getArtifactStore, logger } = this.#options;
    const { file, scope } = record;
    const artifacts = getArtifactStore(scope);
    if (!artifacts || !file) return undefined;
    try {
      const options = { signal, maxBytes: MAX_USAGE_BYTES };
      const content = await readFile(artifacts, file, options);
      return parseUsage(content, { ...record, day: scope.day });
    } catch (error) {
      logger.warn('Failed to read usage file', {
        ...file,
        error: stringifyError(error),
      });
      return undefined;
    }
  }
}

function isNews(step: StepRecord, known: StepRecord): boolean {
  return (
    known.state !== 'final' && known.usage?.problem !== step.usage?.problem
  );
}

function summarize(steps: readonly StepRecord[]) {
  const reports = steps.flatMap(({ usage }) => usage ?? []);
  return reports.length > 0 ? toModelUsage(reports) : undefined;
}
