import { metrics, type Meter } from '@opentelemetry/api';
import type { JobState } from '../../core/domain/job/Job';
import { MINUTE_MS } from '../../core/domain/time';
import type { Clock } from '../../core/runtime/Clock';

/** A database's failover is over sooner. */
const TOLERATED_MS = 5 * MINUTE_MS;

interface Count {
  namespace: string;
  state: JobState;
  count: number;
}

/** What this replica's check of one cluster has found, and whether it works, for the metrics and the health check. */
export class JobCheckStatus {
  readonly #clock: Clock;
  readonly #counts = new Map<string, Count>();
  #failingSinceMs: number | undefined;

  constructor(
    cluster: string,
    clock: Clock,
    meter: Meter = metrics.getMeter('agent-workloads'),
  ) {
    this.#clock = clock;
    const jobs = meter.createObservableGauge('agent_workloads.jobs', {
      description: 'Jobs, by namespace and state',
    });
    const failing = meter.createObservableGauge(
      'agent_workloads.job_check.failing',
      { description: "1 if owners aren't told about their jobs" },
    );
    meter.addBatchObservableCallback(
      result => {
        result.observe(failing, Number(this.isFailing()), { cluster });
        for (const { count, ...labels } of this.#counts.values())
          result.observe(jobs, count, { cluster, ...labels });
      },
      [jobs, failing],
    );
  }

  /** A check counts as failed until it has succeeded, so that one that hangs does too. */
  noteStart(): void {
    this.#failingSinceMs ??= this.#clock.now().getTime();
  }

  /** Also for a replica that no longer checks. */
  noteSuccess(): void {
    this.#failingSinceMs = undefined;
  }

  isFailing(): boolean {
    const now = this.#clock.now().getTime();
    return now - (this.#failingSinceMs ?? now) >= TOLERATED_MS;
  }

  /** A state that no job has any more is reported as zero, because an exporter may repeat its last value. */
  setStates(jobs: Iterable<Omit<Count, 'count'>>): void {
    for (const each of this.#counts.values()) each.count = 0;
    for (const { namespace, state } of jobs) {
      const key = `${namespace} ${state}`;
      const count = (this.#counts.get(key)?.count ?? 0) + 1;
      this.#counts.set(key, { namespace, state, count });
    }
  }
}
