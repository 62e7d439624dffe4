import { computeDigest } from '../../core/domain/digest';
import type { Connection } from '../../core/domain/pipeline/connected/Connection';
import { isExternalRun } from '../../core/domain/workload/externalRun';
import type { AttemptRecord } from '../../core/storage/history/records';

const DIGEST_LENGTH = 12;

export function getRunSeriesKey(
  run: AttemptRecord,
  connection: Connection | undefined,
): string {
  const { trigger, schedule, pipeline } = run;
  const series =
    (trigger?.cronWorkflow && `CronWorkflow/${trigger.cronWorkflow}`) ||
    (schedule && `Schedule/${schedule}`) ||
    `${pipeline.kind}/${pipeline.name}`;
  return connection
    ? addOwnerToKey(series, connection, getOwnerAtStart(run, connection))
    : series;
}

export function getCronSeriesKey(name: string, connection: Connection): string {
  return addOwnerToKey(`CronWorkflow/${name}`, connection, connection.owner);
}

/** The name of the template, CronWorkflow or schedule. */
export function getSeriesName(key: string): string {
  return key.split('/')[1] ?? key;
}

/** Who owned the namespace when the run started. A workload from kubectl or GitOps can name anybody, so it gets today's owner. */
export function getOwnerAtStart(
  run: AttemptRecord,
  { owner }: Connection,
): string {
  const isFromBackend = isExternalRun(run) || run.requester !== undefined;
  return ((isFromBackend && run.spec.owner) || owner).toLowerCase();
}

/**
 * Adds a digest of the owner and the namespace's UID to the key, if a pattern connected the namespace. Such a namespace
 * can pass to another team, which then gets its own series and is told of failures that the previous team already knew.
 */
function addOwnerToKey(
  series: string,
  connection: Connection,
  owner: string,
): string {
  if (!connection.pattern) return series;
  const digest = computeDigest([
    connection.namespaceUid ?? '',
    owner.toLowerCase(),
  ]);
  return `${series}/${digest.slice(-DIGEST_LENGTH)}`;
}
