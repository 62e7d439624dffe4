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
    ? withOwner(series, connection, getOwnerAtStart(run, connection))
    : series;
}

export function getCronSeriesKey(name: string, connection: Connection): string {
  return withOwner(`CronWorkflow/${name}`, connection, connection.owner);
}

/** The name of the template, CronWorkflow or schedule. */
export function getSeriesName(key: string): string {
  return key.split('/')[1] ?? key;
}

/** A workload from kubectl or GitOps can name any owner, so it counts as today's. */
export function getOwnerAtStart(
  run: AttemptRecord,
  { owner }: Connection,
): string {
  const isFromBackend = isExternalRun(run) || run.requester !== undefined;
  return ((isFromBackend && run.spec.owner) || owner).toLowerCase();
}

/** With a pattern, a new owner, or the team that reuses a deleted namespace's name, hasn't heard that this series fails. */
function withOwner(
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
