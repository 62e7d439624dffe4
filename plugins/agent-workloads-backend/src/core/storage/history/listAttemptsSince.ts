import type { Knex } from 'knex';
import { type AttemptRow, BEGAN, parseAttemptRow, TABLE } from './attemptRow';
import type { AttemptRecord } from './records';

/** No index has the called templates, so only this many of the namespace's latest calling runs are searched. */
const MAX_CALLERS = 1_000;
const LATEST_FIRST = `${BEGAN} desc, workload_uid desc`;

export interface SinceQuery {
  clusterUid: string;
  namespace: string;
  pipeline: string;
  /** In the API server's format. */
  since: string;
  exceptWorkloadUid: string;
  limit: number;
}

export interface AttemptsSince {
  /** Latest first. */
  records: AttemptRecord[];
  /** True if there may be more. */
  isCut: boolean;
}

/** The attempts that began at or after `since`, and ran a pipeline or called one of its steps. */
export async function listAttemptsSince(
  db: Knex,
  { clusterUid, namespace, pipeline, since, limit, ...query }: SinceQuery,
): Promise<AttemptsSince> {
  const select = () =>
    db<AttemptRow>(TABLE)
      .where({ cluster_uid: clusterUid, namespace })
      .whereRaw(`${BEGAN} >= ?`, [since])
      .whereNot('workload_uid', query.exceptWorkloadUid);
  const own: AttemptRow[] = await select()
    .where({ pipeline })
    .orderByRaw(`${LATEST_FIRST}, attempt desc`)
    .limit(limit + 1);
  const callers = await select()
    .whereNotNull('called_templates')
    .select('workload_uid', 'attempt', 'pipeline', 'called_templates')
    .orderByRaw(LATEST_FIRST)
    .limit(MAX_CALLERS);
  const keys = callers
    .filter(row => row.called_templates?.includes(` ${pipeline} `))
    .filter(row => row.pipeline !== pipeline)
    .slice(0, limit + 1)
    .map(row => [row.workload_uid, row.attempt]);
  const calling: AttemptRow[] =
    keys.length > 0
      ? await select().whereIn(['workload_uid', 'attempt'], keys)
      : [];
  const toTime = (row: AttemptRow) =>
    row.started_at ?? row.began_at ?? row.created_at;
  const rows = [...own, ...calling].sort((a, b) =>
    toTime(b).localeCompare(toTime(a)),
  );
  return {
    records: rows.slice(0, limit).map(parseAttemptRow),
    isCut: rows.length > limit || callers.length === MAX_CALLERS,
  };
}
