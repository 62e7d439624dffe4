import type { Workflow } from '../../core/domain/argo/types';
import { withoutMalformedFields } from '../../core/domain/argo/withoutMalformedFields';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { isShownRun } from '../../core/domain/workload/externalRun';
import type { RunLimits } from './limits';

/** Identifies a finished Workflow, without its nodes. The times are in milliseconds. */
export interface FinishedRun {
  name: string;
  uid: string;
  startedAt: number;
  finishedAt: number;
}

interface MissedRunsOptions {
  since: number;
  connectedAt: number;
  limits: RunLimits;
}

export function toFinishedRun({
  metadata: { name, uid },
  status,
}: Workflow): FinishedRun {
  return {
    name,
    uid,
    startedAt: Date.parse(status?.startedAt ?? ''),
    finishedAt: Date.parse(status?.finishedAt ?? ''),
  };
}

/** Collects the newest runs of one namespace that finished after `since`, from the pages of a list. */
export class MissedRuns {
  readonly #connection: Connection;
  readonly #options: MissedRunsOptions;
  #runs: FinishedRun[] = [];
  #isCut = false;

  constructor(connection: Connection, options: MissedRunsOptions) {
    this.#connection = connection;
    this.#options = options;
  }

  /** Oldest first. */
  get runs(): readonly FinishedRun[] {
    return this.#runs;
  }

  /** True if some of the runs after `connectedAt` didn't fit. */
  get isCut(): boolean {
    return this.#isCut;
  }

  add(workflows: readonly Workflow[]): void {
    const { since, connectedAt, limits } = this.#options;
    const found = workflows
      .filter(
        workflow =>
          toFinishedRun(workflow).finishedAt > since &&
          isShown(workflow, this.#connection),
      )
      .map(toFinishedRun);
    const all = [...this.#runs, ...found].sort(
      (a, b) => a.finishedAt - b.finishedAt,
    );
    const imported = all.filter(({ finishedAt }) => finishedAt <= connectedAt);
    const missed = all.slice(imported.length);
    const maxImported = this.#connection.pattern
      ? limits.importedByPattern
      : limits.imported;
    this.#isCut ||= missed.length > limits.waiting;
    this.#runs = [
      ...imported.slice(-maxImported),
      ...missed.slice(-limits.waiting),
    ];
  }
}

/** One unreadable Workflow must not hide the others. It counts as shown, so it gets a record, or the log says why not. */
export function isShown(workflow: Workflow, connection: Connection): boolean {
  try {
    return isShownRun(withoutMalformedFields(workflow), connection);
  } catch {
    return true;
  }
}
