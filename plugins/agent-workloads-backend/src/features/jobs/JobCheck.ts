import { stringifyError } from '@backstage/errors';
import { formatJobKey, type JobHealth } from '../../core/domain/job/Job';
import { observe } from '../../core/domain/job/observe';
import type { SubjectResult } from '../../core/domain/job/subjects';
import { DAY_MS } from '../../core/domain/time';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { listConnections } from '../../core/kube/namespaces/listNamespaces';
import { raceWithSignal } from '../../core/runtime/raceWithSignal';
import type { JobPlace } from '../../core/storage/JobSubjectStore';
import { MAX_NOTIFICATION_RECIPIENTS } from '../notifications';
import type { JobCheckStatus } from './JobCheckStatus';
import { listRunningTimes, toJobPlace } from './jobTimes';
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
type MissedTime = { job: JobPlace; result: SubjectResult };

/**
 * Compares the state of each job in a cluster with what its owner has heard. Nothing changes in the cluster when Argo skips
 * a time, so it looks at all of them, in the caches and with one read of their records.
 */
export class JobCheck {
  readonly #services: JobServices;
  readonly #store: ClusterStore;
  readonly #status?: Pick<JobCheckStatus, 'setStates'>;
  #firstSeen: FirstSeen = new Map();
  #unreadable = new Set<string>();

  constructor(
    services: JobServices,
    store: ClusterStore,
    status?: Pick<JobCheckStatus, 'setStates'>,
  ) {
    this.#status = status;
    this.#services = services;
    this.#store = store;
  }

  /** If a notification fails, it still tries the others, and then throws. */
  async run(signal: AbortSignal): Promise<void> {
    const store = this.#store;
    const hasJobs =
      store.schedules.cache.list().length > 0 ||
      listConnections(store).some(({ showAllRuns }) => showAllRuns);
    const all = hasJobs ? await loadJobsToCheck(this.#services, store) : [];
    const now = this.#services.clock.now();
    const { assessed, checked, firstSeen } = checkJobs(
      all,
      this.#firstSeen,
      now,
    );
    this.#firstSeen = firstSeen;
    this.#report(assessed);
    const jobs = await this.#saveObservations(checked, now);
    const errors: unknown[] = [];
    for (const owned of Map.groupBy(jobs, job => job.recipient).values())
      for (const notice of planNotices(owned, now)) {
        signal.throwIfAborted();
        await this.#send(notice, signal).catch(error => errors.push(error));
      }
    if (errors.length > 0) throw errors[0];
  }

  /** Updates the gauge, and logs once why a job can't be read. */
  #report(jobs: ReadonlyArray<LiveJob & { health: JobHealth }>): void {
    this.#status?.setStates(
      jobs
        .filter(({ isGone }) => !isGone)
        .map(({ namespace, health }) => ({ namespace, state: health.state })),
    );
    const unreadable = jobs.filter(({ health }) => health.error);
    for (const job of unreadable)
      if (!this.#unreadable.has(formatJobKey(job)))
        this.#services.logger.warn(
          `Failed to check the job ${formatJobKey(job)}: ${stringifyError(
            job.health.error,
          )}`,
          { cluster: this.#store.name },
        );
    this.#unreadable = new Set(unreadable.map(formatJobKey));
  }

  /** Stores all that needs no notification at once. Returns the jobs with their new records. */
  async #saveObservations(
    jobs: readonly Checked[],
    now: Date,
  ): Promise<Checked[]> {
    const changed: Checked[] = [];
    const missed: MissedTime[] = [];
    const all = jobs.map(job => {
      const { timing, record, stored } = job;
      const { observed, due } =
        timing && !timing.uncheckedReason
          ? observe(timing, record, now)
          : { observed: record.observed, due: [] };
      missed.push(...listMissed(job, due));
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
    await this.#services.jobs.subjects.record(missed);
    await this.#services.jobs.save(this.#store.clusterUid, changed, now);
    return all;
  }

  /** After a crash between the two steps, it is sent again, and Backstage replaces it by its scope. */
  async #send(notice: Notice<Checked>, signal: AbortSignal): Promise<void> {
    const { notifications, jobs: table, clock } = this.#services;
    const { news, jobs, isSilent } = notice;
    const payload = buildJobNotification(this.#store, notice);
    if (!isSilent) {
      const to = await this.#listRecipients(jobs[0]?.recipient ?? '');
      await raceWithSignal(notifications.send({ to, ...payload }), signal);
    }
    const now = clock.now();
    const group =
      news === 'problem' && jobs.length > 1 ? payload.scope : undefined;
    const told = jobs.map(job => ({
      ...job,
      record: { ...job.record, notified: { ...toNotified(job, now), group } },
    }));
    await table.save(this.#store.clusterUid, told, now);
  }

  /** Backstage's Slack module posts to a group's channel, and otherwise only to the users that a notification names. */
  async #listRecipients(owner: string): Promise<string[]> {
    const { members } = this.#services;
    if (!owner.startsWith('group:') || (await members.hasSlackChannel(owner)))
      return [owner];
    const users = (await members.expandToUsers([owner])).get(owner) ?? [];
    return [owner, ...users].slice(0, MAX_NOTIFICATION_RECIPIENTS);
  }
}

/** A time that already has a result keeps it. */
function listMissed(job: LiveJob, due: readonly string[]): MissedTime[] {
  if (due.length === 0) return [];
  const running = listRunningTimes(job);
  return due
    .filter(time => !running.has(time))
    .map(time => ({
      job: toJobPlace(job.store, job),
      result: { subject: time, state: 'Missed', at: time },
    }));
}
