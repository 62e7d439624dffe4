import type { Knex } from 'knex';
import { parseWorkflowName } from '../../domain/run/workflowNames';
import { toExternalNamePattern } from '../../domain/workload/externalRun';
import { type AttemptRow, parseAttemptRow, TABLE } from './attemptRow';
import type { AttemptRecord } from './records';

/** A workload, and the name of one of its Workflows. */
export type NamedWorkflow = Pick<
  AttemptRecord,
  'cluster' | 'namespace' | 'workloadUid'
> & { workflowName: string };

export interface WorkflowNameOptions {
  limit: number;
  /** Only workloads that were created at this time or later. */
  createdSince?: string;
}

/** The attempts of other workloads whose Workflows had this name, whoever started them. Oldest first. */
export async function listByWorkflowName(
  db: Knex,
  { cluster, namespace, workloadUid, workflowName }: NamedWorkflow,
  { limit, createdSince = '' }: WorkflowNameOptions,
): Promise<AttemptRecord[]> {
  const launched = parseWorkflowName(workflowName).map(({ name }) => name);
  const external = toExternalNamePattern(workflowName);
  // No column has the Workflow's name. The workload's name uses an index, and leaves few records to search.
  const rows = await db<AttemptRow>(TABLE)
    .where({ cluster, namespace })
    .where(named =>
      named
        .whereIn('name', launched)
        .orWhereBetween('name', [
          external.replaceAll('_', '0'),
          external.replaceAll('_', 'f'),
        ]),
    )
    .whereNot({ workload_uid: workloadUid })
    .where('created_at', '>=', createdSince)
    .where('record', 'like', `%"workflow":{"name":"${workflowName}"%`)
    .orderBy(['created_at', 'attempt'])
    .limit(limit);
  return rows.map(parseAttemptRow);
}
