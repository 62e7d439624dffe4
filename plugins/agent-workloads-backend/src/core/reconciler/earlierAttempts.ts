import { RESULT } from '../domain/contract/result';
import { diedAfterGate } from '../domain/gate/diedAfterGate';
import {
  contentDigest,
  MAX_AGO,
  type DoneAction,
} from '../domain/gate/doneBefore';
import { dossierOf } from '../domain/gate/dossier';
import { readSelection } from '../domain/gate/selection';
import { isBeforeRestore } from '../domain/restore/marker';
import type { Observed } from '../domain/workload/observed';
import type { StepReport } from '../domain/workload/resultProblems';
import type { AttemptRecord } from '../storage/history/History';
import { RunFiles } from '../storage/runFiles/RunFiles';
import { archivedRunOf } from '../storage/runFiles/storedRun';
import type { ReconcilerPorts } from './ports';

type Ports = Pick<
  ReconcilerPorts,
  'artifacts' | 'artifactTimeoutMs' | 'history' | 'portal'
>;
type Current = Pick<Observed, 'attempt' | 'seals' | 'cluster' | 'workload'>;

/** What the steps of an earlier attempt reported. */
export interface EarlierAttempt {
  attempt: number;
  reports: StepReport[];
}

/** Reads what earlier attempts reported, newest first. Rejects if the object store does not answer. */
export async function readEarlierReports(
  ports: Ports,
  current: Current,
  signal: AbortSignal,
): Promise<EarlierAttempt[]> {
  const attempts: EarlierAttempt[] = [];
  for (const [{ attempt }, files] of await earlierFiles(
    ports,
    current,
    signal,
  )) {
    const reports = await files.results();
    if (reports.length > 0) attempts.push({ attempt, reports });
  }
  return attempts;
}

/**
 * Reads which actions earlier attempts did, newest first. If a step died or its report is not readable, the rest of what
 * was approved there may have run. Rejects if the object store does not answer.
 */
export async function readDoneActions(
  ports: Ports,
  current: Current,
  signal: AbortSignal,
): Promise<DoneAction[]> {
  const done = new Map<string, DoneAction>();
  for (const [record, files] of await earlierFiles(ports, current, signal)) {
    const { attempt } = record;
    const reports = await files.results(record.status.gates);
    const reported = reports.flatMap(({ result }) => result.done);
    const known = new Set(reported.map(({ id }) => id));
    const ok = new Set(reported.filter(each => each.ok).map(({ id }) => id));
    const isPartial =
      hasDied(record) || reports.some(({ result }) => result.problem);
    const perhapsDone = reports.flatMap(report => report.perhapsDone ?? []);
    if (ok.size + perhapsDone.length === 0 && !isPartial) continue;
    const { contents, approved, isLost } = await actionsOf(record, files);
    // What nobody can read may be the same as any action now.
    const add = (action: Omit<DoneAction, 'attempt'>) => {
      const key = JSON.stringify([action.id, ...action.contents]);
      if (!done.has(key)) done.set(key, { attempt, ...action });
    };
    for (const id of ok)
      add({ id, contents: contents.get(id) ?? new Set(), isUnclear: false });
    for (const id of [...perhapsDone, ...(isPartial ? approved : [])])
      if (!known.has(id))
        add({ id, contents: contents.get(id) ?? new Set(), isUnclear: true });
    if (isLost) add({ contents: new Set(), isUnclear: true });
  }
  const lost = await findLostAttempt(ports, current);
  return [
    ...done.values(),
    ...(lost
      ? [{ attempt: lost, contents: new Set<string>(), isUnclear: true }]
      : []),
  ];
}

/** The newest earlier attempt whose end the archive lost in a restore. It may have done any action. */
async function findLostAttempt(
  { history, portal }: Ports,
  { attempt, seals, cluster, workload }: Current,
): Promise<number | undefined> {
  const records = await history.attemptsOf(seals.place);
  const lost = Array.from(
    { length: Math.min(attempt - 1, MAX_AGO) },
    (_, ago) => attempt - 1 - ago,
  ).find(earlier => !records.some(one => one.attempt === earlier && one.ended));
  if (lost === undefined) return undefined;
  // Attempts that never started have no record either.
  await portal?.restores?.check(cluster);
  const restoredAt = await portal?.restores?.restoredAt(seals.place.clusterUid);
  const { creationTimestamp } = workload.metadata;
  return isBeforeRestore(creationTimestamp, restoredAt) ? lost : undefined;
}

function hasDied({ nodes, status }: AttemptRecord): boolean {
  return diedAfterGate(nodes, status.gates);
}

async function earlierFiles(
  { history, portal, artifacts: store, artifactTimeoutMs: timeoutMs }: Ports,
  { attempt, seals }: Current,
  signal: AbortSignal,
): Promise<Array<[AttemptRecord, RunFiles]>> {
  if (attempt === 1) return [];
  const records = await history.attemptsOf(seals.place);
  return records
    .filter(
      record =>
        record.attempt < attempt &&
        record.attempt >= attempt - MAX_AGO &&
        (hasDied(record) ||
          // The portal may have run actions there, also early ones without an approval.
          record.status.gates?.some(
            ({ state, proposalDigest }) =>
              state === 'Approved' || proposalDigest,
          ) ||
          record.artifacts.some(({ artifact }) => artifact === RESULT)),
    )
    .flatMap(record => {
      if (!record.workflow) return [];
      const run = archivedRunOf(record, record.workflow.uid);
      const files = new RunFiles(store, run, { timeoutMs, signal, portal });
      return files.store && files.run.bucket !== undefined
        ? [[record, files]]
        : [];
    });
}

/** What was proposed and approved at the gates of an attempt. */
async function actionsOf(
  { status: { gates = [] } }: AttemptRecord,
  files: RunFiles,
): Promise<{
  /** By the id of the action: its content as the agent proposed it, and as people edited it. */
  contents: ReadonlyMap<string, ReadonlySet<string>>;
  approved: ReadonlySet<string>;
  /** True if something was approved that nobody can read any more. */
  isLost: boolean;
}> {
  const contents = new Map<string, Set<string>>();
  const approved = new Set<string>();
  let isLost = false;
  for (const gate of gates) {
    // As the agent wrote it, because the next proposal is compared with it.
    const dossier = dossierOf(gate, await files.proposalOf(gate));
    const isApproved = gate.state === 'Approved';
    isLost ||= isApproved && !!gate.proposalDigest && !dossier.proposal;
    const { edited = {} } = readSelection(gate.resolution ?? {});
    for (const { proposed, runs } of dossier.actions) {
      const { id } = proposed;
      const changed = Object.hasOwn(edited, id)
        ? [{ ...proposed, parameters: edited[id] }]
        : [];
      const digests = [proposed, ...changed].map(each => contentDigest(each));
      contents.set(id, new Set(digests));
      if (isApproved && runs) approved.add(id);
    }
  }
  return { contents, approved, isLost };
}
