import { stringifyError } from '@backstage/errors';
import {
  mapLimited,
  RunFiles,
  toArchivedRun,
  type AttemptRecord,
  type CoreServices,
} from '../../core';
import type { PullRequestStore } from './PullRequestStore';
import { parseReportedUrl } from './tracking';

const PAGE_SIZE = 50;
const READ_CONCURRENCY = 4;
const MIN_RETRY_MS = 60_000;

/** Starts to track the pull requests that ended runs have reported. */
export async function discoverPullRequests(
  services: CoreServices,
  store: PullRequestStore,
  signal: AbortSignal,
): Promise<void> {
  const { history, clock, logger } = services;
  const now = clock.now();
  const records = await history.listResultsDue(now, PAGE_SIZE);
  await mapLimited(records, READ_CONCURRENCY, async record => {
    const at = new Date(record.finishedAt ?? record.createdAt);
    try {
      const files = openApprovedRun(services, record, signal);
      const [found] = (files ? await readUrls(files) : []).flatMap(
        url => parseReportedUrl(url, record.repository) ?? [],
      );
      const reportedAt = at.toISOString();
      if (files && found)
        await store.add(
          { ...found, reportedAt, openedAt: reportedAt },
          record,
          await readPatchSha256(files, record),
        );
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

function openApprovedRun(
  { getArtifactStore, execution, artifactTimeoutMs: timeoutMs }: CoreServices,
  record: AttemptRecord,
  signal: AbortSignal,
): RunFiles | undefined {
  const { workflow, status } = record;
  if (!workflow || !status.gates?.some(({ state }) => state === 'Approved'))
    return undefined;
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
