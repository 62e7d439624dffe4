import { stringifyError } from '@backstage/errors';
import type { AttemptRecord } from '../../core/storage/history/records';
import { mapLimited } from '../../core/storage/runFiles/mapLimited';
import { RunFiles } from '../../core/storage/runFiles/RunFiles';
import { toArchivedRun } from '../../core/storage/runFiles/storedRun';
import type { PullRequestServices } from './services';
import type { PullRequestStore } from './PullRequestStore';
import { parseReportedUrl, type TrackedPullRequest } from './tracking';

const PAGE_SIZE = 50;
const READ_CONCURRENCY = 4;
const MIN_RETRY_MS = 60_000;

const getEndedAt = ({ finishedAt, createdAt }: AttemptRecord): Date =>
  new Date(finishedAt ?? createdAt);

const wasApproved = ({ status }: AttemptRecord): boolean =>
  status.gates?.some(({ state }) => state === 'Approved') ?? false;

/** Starts to track the pull requests that ended runs have reported. */
export async function discoverPullRequests(
  services: PullRequestServices,
  store: PullRequestStore,
  signal: AbortSignal,
): Promise<void> {
  const { history, clock, logger } = services;
  const now = clock.now();
  const records = await history.listResultsDue(now, PAGE_SIZE);
  await mapLimited(records, READ_CONCURRENCY, async record => {
    const at = getEndedAt(record);
    try {
      const files = openApprovedRun(services, record, signal);
      const found = files && findReported(record, await readUrls(files));
      if (files && found)
        await store.add(found, record, await readPatchSha256(files, record));
      await history.setResultsDue(record, undefined);
    } catch (error) {
      logger.warn("Failed to read a run's pull request", {
        workload: record.name,
        error: stringifyError(error),
      });
      // The bucket may be gone for good, so the pauses grow.
      const pauseMs = Math.max(MIN_RETRY_MS, (Number(now) - Number(at)) / 10);
      await history.setResultsDue(record, new Date(Number(now) + pauseMs));
    }
  });
}

/** The pull request that is tracked for a run whose steps have reported these links. */
export function findReported(
  record: AttemptRecord,
  urls: readonly string[],
): TrackedPullRequest | undefined {
  const [found] = urls.flatMap(
    url => parseReportedUrl(url, record.repository) ?? [],
  );
  if (!found || !wasApproved(record)) return undefined;
  const reportedAt = getEndedAt(record).toISOString();
  return { ...found, reportedAt, openedAt: reportedAt };
}

function openApprovedRun(
  {
    getArtifactStore,
    execution,
    artifactTimeoutMs: timeoutMs,
  }: PullRequestServices,
  record: AttemptRecord,
  signal: AbortSignal,
): RunFiles | undefined {
  const { workflow } = record;
  if (!workflow || !wasApproved(record)) return undefined;
  const artifacts = getArtifactStore(record);
  if (!artifacts) throw new Error('No S3 storage is configured');
  return new RunFiles(artifacts, toArchivedRun(record, workflow.uid), {
    timeoutMs,
    signal,
    execution,
  });
}

/** Identifies the approved diff. Undefined if the pipeline doesn't name one. */
async function readPatchSha256(
  files: RunFiles,
  { status }: AttemptRecord,
): Promise<string | undefined> {
  const gate = status.gates?.filter(({ state }) => state === 'Approved').at(-1);
  const proposal = gate && (await files.readVerifiedProposal(gate));
  return proposal?.actions
    .map(({ parameters }) => parameters?.patchSha256)
    .find(
      (value): value is string =>
        typeof value === 'string' && /^[0-9a-f]{64}$/.test(value),
    );
}

async function readUrls(files: RunFiles): Promise<string[]> {
  const reports = await files.readResults();
  return reports
    .flatMap(({ result }) => result.done)
    .flatMap(({ ok, url }) => (ok && url ? url : []));
}
