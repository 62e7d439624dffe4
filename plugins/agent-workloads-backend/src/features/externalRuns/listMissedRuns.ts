import {
  isShownRun,
  type ClusterStore,
  type Connection,
  type Workflow,
  withoutMalformedFields,
} from '../../core';
import type { RunLimits } from './limits';

/** Identifies a finished Workflow, without its nodes. The times are in milliseconds. */
export interface FinishedRun {
  name: string;
  uid: string;
  startedAt: number;
  finishedAt: number;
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

/** The newest runs that finished after `since`, oldest first. `isCut` says that some of those after `connectedAt` didn't fit. */
export async function listMissedRuns(
  store: ClusterStore,
  connection: Connection,
  {
    since,
    connectedAt,
    limits,
    signal,
  }: {
    limits: RunLimits;
    since: number;
    connectedAt: number;
    signal: AbortSignal;
  },
): Promise<{ runs: FinishedRun[]; isCut: boolean }> {
  let runs: FinishedRun[] = [];
  let isCut = false;
  for await (const page of store.listFinishedWorkflows(
    connection.namespace,
    signal,
  )) {
    const found = page
      .filter(
        workflow =>
          toFinishedRun(workflow).finishedAt > since &&
          isShown(workflow, connection),
      )
      .map(toFinishedRun);
    const all = [...runs, ...found].sort((a, b) => a.finishedAt - b.finishedAt);
    const imported = all.filter(({ finishedAt }) => finishedAt <= connectedAt);
    const missed = all.slice(imported.length);
    isCut ||= missed.length > limits.waiting;
    runs = [
      ...imported.slice(-limits.imported),
      ...missed.slice(-limits.waiting),
    ];
  }
  return { runs, isCut };
}

/** One unreadable Workflow must not hide the others. It counts as shown, so it gets a record, or the log says why not. */
export function isShown(workflow: Workflow, connection: Connection): boolean {
  try {
    return isShownRun(withoutMalformedFields(workflow), connection);
  } catch {
    return true;
  }
}
