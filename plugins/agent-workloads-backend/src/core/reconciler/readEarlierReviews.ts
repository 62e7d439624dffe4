import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { gzipSync } from 'node:zlib';
import { MAX_PREVIOUS_DIFF_BYTES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  mergeReviews,
  type Review,
  type ReviewedDiff,
  type Reviews,
} from '../domain/gate/reviewsFile';
import { readSelection } from '../domain/gate/selection';
import { createWorkloadSeals } from '../domain/workload/seals/WorkloadSeals';
import type { ObservedWorkload } from '../domain/workload/observed';
import type { AttemptRecord } from '../storage/history/History';
import { listBoundFiles } from '../storage/runFiles/boundFiles';
import { readBytes } from '../storage/runFiles/readFile';
import { RunFiles } from '../storage/runFiles/RunFiles';
import { toArchivedRun } from '../storage/runFiles/storedRun';
import { mayHaveLostAttempts } from './mayHaveLostAttempts';
import type { ReconcilerPorts } from './ports';
import type { RelatedWorkload } from './relatedWorkloads';

const MAX_ROUNDS = 50;

interface StoredReview extends Review {
  record: AttemptRecord;
  files: RunFiles;
}

/** What approvers said about this change in earlier attempts. Undefined if there were none. Rejects if S3 is unavailable. */
export async function readEarlierReviews(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
  signal: AbortSignal,
): Promise<Reviews | undefined> {
  const { records, gaps } = await listReviewedAttempts(ports, observed);
  if (observed.attempt === 1 && records.length + gaps.size === 0)
    return undefined;
  if (records.length > MAX_ROUNDS)
    gaps.add(`Only the last ${MAX_ROUNDS} reviews were passed on.`);
  const options = {
    signal,
    timeoutMs: ports.artifactTimeoutMs,
    execution: ports.execution,
  };
  const reviews: StoredReview[] = [];
  for (const record of records.slice(-MAX_ROUNDS)) {
    const { namespace, workloadUid: uid, clusterUid, workflow } = record;
    const seals = createWorkloadSeals(ports.sealer, clusterUid, {
      metadata: { namespace, uid },
    });
    const run = toArchivedRun(record, workflow?.uid ?? '');
    const files = new RunFiles(ports.artifacts, run, options);
    const where = `attempt ${record.attempt} of ${record.name}`;
    for (const stored of record.status.gates ?? []) {
      const gate = seals.getTrustedGate(stored);
      if ((gate?.decisions?.length ?? 0) < (stored.decisions?.length ?? 0))
        gaps.add(
          `A review in ${where} was left out, because its seal is invalid.`,
        );
      if (!gate?.decisions?.length) continue;
      const proposal = await files.readVerifiedProposal(gate);
      if (gate.proposalDigest && !proposal)
        gaps.add(
          `The proposal that was reviewed in ${where} is gone or was changed.`,
        );
      reviews.push({ gate, proposal, record, files });
    }
  }
  const merged = mergeReviews(reviews);
  const approved = reviews.filter(isApproved).at(-1);
  const last = reviews
    .filter(review => review === approved || review.gate.resolution?.sentBack)
    .at(-1);
  return {
    ...merged,
    gaps: [...gaps, ...merged.gaps],
    approved: approved && (await readDiff(approved, observed, options)),
    sentBack:
      last && last !== approved
        ? await readDiff(last, observed, options)
        : undefined,
  };
}

function isApproved({ gate: { resolution } }: Review): boolean {
  return (
    resolution?.state === 'Approved' &&
    !readSelection(resolution).excluded?.length
  );
}

/** The earlier attempts with decisions that this run may get, oldest first. */
async function listReviewedAttempts(
  ports: ReconcilerPorts,
  observed: ObservedWorkload,
): Promise<{ records: AttemptRecord[]; gaps: Set<string> }> {
  const { workload, attempt, seals } = observed;
  const { uid, creationTimestamp: since } = workload.metadata;
  const own: RelatedWorkload = { uid, since, isReadable: true };
  const others = await Promise.all(
    ports.relatedWorkloadSources.map(source => source(workload)),
  );
  const records: AttemptRecord[] = [];
  const gaps = new Set<string>();
  for (const related of [...others.flat(), ...(attempt > 1 ? [own] : [])]) {
    const key = { ...seals.scope, workloadUid: related.uid };
    const found = (await ports.history.listAttempts(key)).filter(
      record => related !== own || record.attempt < attempt,
    );
    const expected = related === own ? attempt - 1 : (found[0]?.attempt ?? 1);
    if (
      found.filter(({ isRebuilt }) => !isRebuilt).length < expected &&
      (await mayHaveLostAttempts(ports, observed, related.since))
    )
      gaps.add(
        "An earlier attempt isn't in History, so any review of it is missing.",
      );
    for (const record of found.reverse()) {
      if (!record.status.gates?.some(gate => gate.decisions?.length)) continue;
      const refusal = findRefusal(record, related, observed);
      if (refusal)
        gaps.add(`An earlier review was left out, because ${refusal}.`);
      else records.push(record);
    }
  }
  const decidedAt = ({ status }: AttemptRecord) =>
    status.gates?.flatMap(gate => gate.decisions ?? []).at(-1)?.at ?? '';
  records.sort((a, b) => decidedAt(a).localeCompare(decidedAt(b)));
  return { records, gaps };
}

/** The requester's command can read whatever the run gets. */
function findRefusal(
  record: AttemptRecord,
  { isReadable }: RelatedWorkload,
  { workload, spec, requester, target }: ObservedWorkload,
): string | undefined {
  if (record.namespace !== workload.metadata.namespace)
    return 'it was in another environment';
  // Within a namespace, permission rules tell workloads apart only by these two.
  const hasSameReaders =
    record.owner === spec.owner &&
    requester.kind === 'known' &&
    record.requester === requester.by;
  if (!(isReadable ?? hasSameReaders))
    return isReadable === false
      ? "this run's requester doesn't have permission to read it"
      : 'its run has another owner or requester';
  const { repository = target?.repository } = record;
  return record.target === target?.entityRef &&
    repository === target?.repository
    ? undefined
    : 'it was for another component or repository';
}

async function readDiff(
  { gate, proposal, record, files: { store, run } }: StoredReview,
  { spec }: ObservedWorkload,
  options: { signal: AbortSignal; timeoutMs: number },
): Promise<ReviewedDiff> {
  const [bound] = proposal ? listBoundFiles(run, gate.nodeId, proposal) : [];
  const { key, sha256 } = bound ?? {};
  const { bucket } = run;
  const bytes =
    store && bucket && key
      ? await readBytes(
          store,
          { bucket, key },
          { ...options, maxBytes: MAX_PREVIOUS_DIFF_BYTES },
        )
      : undefined;
  const isIntact =
    Buffer.isBuffer(bytes) &&
    createHash('sha256').update(bytes).digest('hex') === sha256;
  return {
    sha256,
    gzip: isIntact ? gzipSync(bytes).toString('base64') : undefined,
    isSameRequest:
      record.spec.objective === spec.objective &&
      isDeepStrictEqual(
        { ...record.spec.orchestration.parameters },
        { ...spec.orchestration.parameters },
      ),
  };
}
