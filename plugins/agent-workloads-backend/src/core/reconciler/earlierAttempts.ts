import { RESULT_ARTIFACT, type StepReport } from '../domain/contract/result';
import { hasPostApprovalCrash } from '../domain/gate/hasPostApprovalCrash';
import {
  computeActionDigest,
  MAX_ATTEMPTS_AGO,
  type PriorAction,
} from '../domain/gate/doneBefore';
import { buildDossier } from '../domain/gate/dossier';
import { readSelection } from '../domain/gate/selection';
import { isBeforeRestore } from '../domain/gate/restore/marker';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { AttemptRecord } from '../storage/history/History';
import { RunFiles } from '../storage/runFiles/RunFiles';
import { toArchivedRun } from '../storage/runFiles/storedRun';
import type { ReconcilerPorts } from './ports';

type Ports = Pick<
  ReconcilerPorts,
  'artifacts' | 'artifactTimeoutMs' | 'history' | 'execution'
>;
type CurrentAttempt = Pick<
  ObservedWorkload,
  'attempt' | 'seals' | 'cluster' | 'workload'
>;
type ActionContent = Pick<PriorAction, 'kind' | 'contentDigests'>;

/** What the steps of an earlier attempt reported. */
export interface EarlierAttempt {
  attempt: number;
  reports: StepReport[];
}

/** Reads the reports of earlier attempts, newest first. Rejects if S3 is unavailable. */
export async function readEarlierReports(
  ports: Ports,
  current: CurrentAttempt,
  signal: AbortSignal,
): Promise<EarlierAttempt[]> {
  const attempts: EarlierAttempt[] = [];
  for (const [{ attempt }, files] of await loadEarlierRunFiles(
    ports,
    current,
    signal,
  )) {
    const reports = await files.readResults();
    if (reports.length > 0) attempts.push({ attempt, reports });
  }
  return attempts;
}

/**
 * Reads which actions earlier attempts ran, newest first. If a step crashed or its report is unreadable, the other
 * approved actions of that attempt may have run. Rejects if S3 is unavailable.
 */
export async function readPriorActions(
  ports: Ports,
  current: CurrentAttempt,
  signal: AbortSignal,
): Promise<PriorAction[]> {
  const done = new Map<string, PriorAction>();
  for (const [record, files] of await loadEarlierRunFiles(
    ports,
    current,
    signal,
  )) {
    const { attempt } = record;
    const reports = await files.readResults(record.status.gates);
    const reported = reports.flatMap(({ result }) => result.done);
    const reportedIds = new Set(reported.map(({ id }) => id));
    const succeededIds = new Set(
      reported.filter(result => result.ok).map(({ id }) => id),
    );
    const hasIncompleteReports =
      hasCrashedAfterGate(record) ||
      reports.some(({ result }) => result.problem);
    const perhapsDone = reports.flatMap(report => report.perhapsDone ?? []);
    if (succeededIds.size + perhapsDone.length === 0 && !hasIncompleteReports)
      continue;
    const { contents, approved, isProposalLost } = await readAttemptActions(
      record,
      files,
    );
    // An action whose content is unreadable may match any action that is proposed now.
    const add = (id: string | undefined, isOutcomeUnknown: boolean) => {
      const { kind, contentDigests = new Set<string>() } =
        contents.get(id ?? '') ?? {};
      const key = JSON.stringify([id, kind, ...contentDigests]);
      if (!done.has(key))
        done.set(key, { attempt, id, kind, contentDigests, isOutcomeUnknown });
    };
    for (const id of succeededIds) add(id, false);
    for (const id of [
      ...perhapsDone,
      ...(hasIncompleteReports ? approved : []),
    ])
      if (!reportedIds.has(id)) add(id, true);
    if (isProposalLost) add(undefined, true);
  }
  const lost = await findLostAttempt(ports, current);
  return [
    ...done.values(),
    ...(lost
      ? [
          {
            attempt: lost,
            contentDigests: new Set<string>(),
            isOutcomeUnknown: true,
          },
        ]
      : []),
  ];
}

/** Finds the newest earlier attempt whose final record was lost in a database restore. It may have run any action. */
async function findLostAttempt(
  { history, execution }: Ports,
  { attempt, seals, cluster, workload }: CurrentAttempt,
): Promise<number | undefined> {
  const records = await history.listAttempts(seals.scope);
  const lost = Array.from(
    { length: Math.min(attempt - 1, MAX_ATTEMPTS_AGO) },
    (_, ago) => attempt - 1 - ago,
  ).find(
    earlier =>
      !records.some(record => record.attempt === earlier && record.ended),
  );
  if (lost === undefined) return undefined;
  // Attempts that never started have no record either.
  await execution.restores.detectRestore(cluster);
  const restoredAt = await execution.restores.restoredAt(
    seals.scope.clusterUid,
  );
  const { creationTimestamp } = workload.metadata;
  return isBeforeRestore(creationTimestamp, restoredAt) ? lost : undefined;
}

function hasCrashedAfterGate({ nodes, status }: AttemptRecord): boolean {
  return hasPostApprovalCrash(nodes, status.gates);
}

async function loadEarlierRunFiles(
  { history, execution, artifacts: store, artifactTimeoutMs: timeoutMs }: Ports,
  { attempt, seals }: CurrentAttempt,
  signal: AbortSignal,
): Promise<Array<[AttemptRecord, RunFiles]>> {
  if (attempt === 1) return [];
  const records = await history.listAttempts(seals.scope);
  return records
    .filter(
      record =>
        record.attempt < attempt &&
        record.attempt >= attempt - MAX_ATTEMPTS_AGO &&
        (hasCrashedAfterGate(record) ||
          // The action runner may have run actions there, including early ones without an approval.
          record.status.gates?.some(
            ({ state, proposalDigest }) =>
              state === 'Approved' || proposalDigest,
          ) ||
          record.artifacts.some(
            ({ artifact }) => artifact === RESULT_ARTIFACT,
          )),
    )
    .flatMap(record => {
      if (!record.workflow) return [];
      const run = toArchivedRun(record, record.workflow.uid);
      const files = new RunFiles(store, run, { timeoutMs, signal, execution });
      return files.store && files.run.bucket !== undefined
        ? [[record, files]]
        : [];
    });
}

/** What was proposed and approved at the gates of an attempt. */
async function readAttemptActions(
  { status: { gates = [] } }: AttemptRecord,
  files: RunFiles,
): Promise<{
  /** By action id: as the agent proposed it, and as approvers edited it. */
  contents: ReadonlyMap<string, ActionContent>;
  approved: ReadonlySet<string>;
  /** True if an approved proposal is no longer readable. */
  isProposalLost: boolean;
}> {
  const contents = new Map<string, ActionContent>();
  const approved = new Set<string>();
  let isProposalLost = false;
  for (const gate of gates) {
    // Uses the proposal as the agent wrote it, because the next proposal is compared with it.
    const dossier = buildDossier(gate, await files.readVerifiedProposal(gate));
    const isApproved = gate.state === 'Approved';
    isProposalLost ||= isApproved && !!gate.proposalDigest && !dossier.proposal;
    const { edited = {} } = readSelection(gate.resolution ?? {});
    for (const { proposed, effective } of dossier.actions) {
      const { id, use, kind } = proposed;
      const changed = Object.hasOwn(edited, id)
        ? [{ ...proposed, parameters: edited[id] }]
        : [];
      const digests = [proposed, ...changed].map(computeActionDigest);
      contents.set(id, { kind: use ?? kind, contentDigests: new Set(digests) });
      if (isApproved && effective) approved.add(id);
    }
  }
  return { contents, approved, isProposalLost };
}
