import { observeTiming } from '../../core/domain/job/findStartProblem';
import { DAY_MS } from '../../core/domain/time';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listConnections } from '../../core/kube/namespaces/listNamespaces';
import { raceWithSignal } from '../../core/runtime/raceWithSignal';
import type { JobServices } from './services';
import type { LiveJob } from './LiveJob';
import { loadJobsToCheck } from './loadJobsToCheck';
import { buildJobNotification } from './notices/buildJobNotification';
import {
  checkJobs,
  type CheckedJob,
  type FirstSeen,
} from './notices/checkJobs';
import { findSilentChange, toNotified } from './notices/findNews';
import { planNotices, type Notice } from './notices/planNotices';

/** Long enough for a template that runs once a quarter. */
export const JOB_RETENTION_MS = 100 * DAY_MS;

type Checked = LiveJob & CheckedJob;

/**
 * Compares the state of each job in a cluster with what its owner has heard. Nothing changes in the cluster when Argo skips
 * a time, so it looks at all of them, in the caches and with one read of their records.
 */
export class JobCheck {
  readonly #services: JobServices;
  readonly #store: ClusterStore;
  #firstSeen: FirstSeen = new Map();

  constructor(services: JobServices, store: ClusterStore) {
    this.#services = services;
    this.#store = store;
  }

  /** If a notification fails, it still tries the others, and then throws. */
  async run(signal: AbortSignal): Promise<void> {
    const store = this.#store;
    const hasJobs =
      store.schedules.cache.list().length > 0 ||
      listConnections(store).some(({ showAllRuns }) => showAllRuns);
    if (!hasJobs) return;
    const all = await loadJobsToCheck(this.#services, store);
    const now = this.#services.clock.now();
    const { checked, firstSeen } = checkJobs(all, this.#firstSeen, now);
    this.#firstSeen = firstSeen;
    const jobs = await this.#saveObservations(checked, now);
    const errors: unknown[] = [];
    for (const owned of Map.groupBy(jobs, job => job.recipient).values())
      for (const notice of planNotices(owned, now)) {
        signal.throwIfAborted();
        await this.#send(notice, signal).catch(error => errors.push(error));
      }
    if (errors.length > 0) throw errors[0];
  }

  /** Stores all that needs no notification at once. Returns the jobs with their new records. */
  async #saveObservations(
    jobs: readonly Checked[],
    now: Date,
  ): Promise<Checked[]> {
    const changed: Checked[] = [];
    const all = jobs.map(job => {
      const { timing, record, stored } = job;
      const observed =
        timing && !timing.uncheckedReason
          ? observeTiming(timing, record, now)
          : record.observed;
      const notified = findSilentChange(job) ?? record.notified;
      // A scheduled job keeps its record, however rarely it runs.
      const ageMs = now.getTime() - Date.parse(stored?.updatedAt ?? '');
      const isAging = timing && ageMs > JOB_RETENTION_MS / 2;
      if (
        observed === record.observed &&
        notified === record.notified &&
        !isAging
      )
        return job;
      const next = { ...job, record: { ...record, observed, notified } };
      changed.push(next);
      return next;
    });
    await this.#services.jobs.save(this.#store.clusterUid, changed, now);
    return all;
  }

  /** After a crash between the two steps, it is sent again, and Backstage replaces it by its scope. */
  async #send(notice: Notice<Checked>, signal: AbortSignal): Promise<void> {
    const { notifications, jobs: table, clock } = this.#services;
    const { news, jobs, isSilent } = notice;
    const payload = buildJobNotification(this.#store, notice);
    const to = [...new Set(jobs.map(({ recipient }) => recipient))];
    if (!isSilent)
      await raceWithSignal(notifications.send({ to, ...payload }), signal);
    const now = clock.now();
    const group =
      news === 'problem' && jobs.length > 1 ? payload.scope : undefined;
    const told = jobs.map(job => ({
      ...job,
      record: { ...job.record, notified: { ...toNotified(job, now), group } },
    }));
    await table.save(this.#store.clusterUid, told, now);
  }
}
