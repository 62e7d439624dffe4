import { RESULT_ARTIFACT, type StepReport } from '../domain/contract/result';
import { hasPostApprovalCrash } from '../domain/gate/hasPostApprovalCrash';
import {
  computeActionDigest,
  EARLIER_RUN,
  MAX_ATTEMPTS_AGO,
  type PriorAction,
  type PriorRuns,
} from '../domain/gate/doneBefore';
import { buildDossier } from '../domain/gate/dossier';
import { readSelection } from '../domain/gate/selection';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { AttemptRecord } from '../storage/history/History';
import { RunFiles } from '../storage/runFiles/RunFiles';
import { toArchivedRun } from '../storage/runFiles/storedRun';
import { mayHaveLostAttempts } from './mayHaveLostAttempts';
import type { ReconcilerPorts } from './ports';

type ActionContent = Pick<PriorAction, 'kind' | 'contentDigests'>;

/** What the steps of an earlier attempt reported. */
export interface EarlierAttempt {
  attempt: number;
  reports: StepReport[];
}

/** Reads the reports of earlier attempts, newest first. Rejects if S3 is unavailable. */
export async function readEarlierReports(
  ports: ReconcilerPorts,
  { attempt: current, seals }: ObservedWorkload,
  signal: AbortSignal,
): Promise<EarlierAttempt[]> {
  if (current === 1) return [];
  const attempts: EarlierAttempt[] = [];
  for (const record of await ports.history.listAttempts(seals.scope)) {
    const { attempt } = record;
    if (attempt >= current || current - attempt > MAX_ATTEMPTS_AGO) continue;
    if (!mayHaveActed(record)) continue;
    const reports = await openFiles(ports, record, signal)?.readResults();
    if (reports?.length) attempts.push({ attempt, reports });
  }
  return attempts;
}

/**
 * Reads which actions earlier attempts ran, newest first, including those of the workloads that this one retries. If a
 * step crashed or its report is unreadable, the other approved actions of that attempt may have run. Undefined if
 * nothing came before. Rejects if S3 is unavailable.
 */
export async function readPriorActions(
  ports: ReconcilerPorts,
  current: ObservedWorkload,
  signal: AbortSignal,
): Promise<PriorRuns | undefined> {
  const { records, hasGaps } = await listEarlierRecords(ports, current);
  if (current.attempt === 1 && records.length === 0 && !hasGaps)
    return undefined;
  let isIncomplete = hasGaps;
  const done = new Map<string, PriorAction>();
  for (const [index, record] of records.filter(mayHaveActed).entries()) {
    const isOwn = record.workloadUid === current.seals.scope.workloadUid;
    const attempt = isOwn ? record.attempt : EARLIER_RUN;
    const isInReach =
      Math.max(index + 1, current.attempt - attempt) <= MAX_ATTEMPTS_AGO;
    const files = isInReach && openFiles(ports, record, signal);
    if (!files) {
      const { gates = [] } = record.status;
      isIncomplete ||= gates.some(({ proposalDigest }) => proposalDigest);
      continue;
    }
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
  return { done: [...done.values()], isIncomplete };
}

/** The archived attempts before this one, and whether some that started may be missing. */
async function listEarlierRecords(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
): Promise<{ records: AttemptRecord[]; hasGaps: boolean }> {
  const { workload, attempt, seals } = observed;
  const { name, uid, creationTimestamp: since } = workload.metadata;
  const related = await Promise.all(
    ports.relatedWorkloadSources.map(source => source(workload)),
  );
  const records: AttemptRecord[] = [];
  let hasGaps = false;
  for (const earlier of [
    ...(attempt > 1 ? [{ uid, since }] : []),
    ...related.flat().filter(({ mayBeRetried }) => mayBeRetried),
  ]) {
    const key = { ...seals.scope, workloadUid: earlier.uid };
    const all = await ports.history.listAttempts(key);
    if (all.some(record => record.name !== name)) continue;
    const count = earlier.uid === uid ? attempt - 1 : (all[0]?.attempt ?? 1);
    const found = all.filter(record => record.attempt <= count);
    records.push(...found);
    hasGaps ||=
      found.filter(({ ended, isRebuilt }) => ended && !isRebuilt).length <
        count && (await mayHaveLostAttempts(ports, observed, earlier.since));
  }
  return { records, hasGaps };
}

function hasCrashedAfterGate({ nodes, status }: AttemptRecord): boolean {
  return hasPostApprovalCrash(nodes, status.gates);
}

function mayHaveActed(record: AttemptRecord): boolean {
  return (
    hasCrashedAfterGate(record) ||
    // The action runner may have run actions there, including early ones without an approval.
    (record.status.gates ?? []).some(
      ({ state, proposalDigest }) => state === 'Approved' || proposalDigest,
    ) ||
    record.artifacts.some(({ artifact }) => artifact === RESULT_ARTIFACT)
  );
}

/** Undefined if the attempt never started, or if its bucket is unknown. */
function openFiles(
  { execution, artifacts, artifactTimeoutMs: timeoutMs }: ReconcilerPorts,
  record: AttemptRecord,
  signal: AbortSignal,
): RunFiles | undefined {
  if (!record.workflow) return undefined;
  const run = toArchivedRun(record, record.workflow.uid);
  const files = new RunFiles(artifacts, run, { timeoutMs, signal, execution });
  return files.store && files.run.bucket !== undefined ? files : undefined;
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
