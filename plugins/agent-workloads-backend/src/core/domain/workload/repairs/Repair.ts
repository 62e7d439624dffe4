import type { Workflow } from '../../argo/types';
import { listCreatorValues, readRetrierLabels } from '../../run/creatorLabels';

/** An attempt of an outside run that an operator started from Backstage. It is stored before the Workflow is written. */
export interface Repair {
  operation: 'RunNow' | 'RunAgain' | 'Retry';
  by: string;
  /** Who chose what it runs. Like the operator, they can't approve it. */
  authors: string[];
  /** The same from Argo's labels, which may name users whom a search of the catalog misses. */
  authorLabels: string[];
  /** From when on other runs are newer than its values. */
  since?: string;
  /** The `startedAt` that a retry writes. */
  retriedAt?: string;
}

/** The one among a Workflow's repairs that began this attempt. */
export function findAttemptRepair(
  repairs: readonly Repair[],
  { attempt, startedAt }: { attempt: number; startedAt?: string },
): Repair | undefined {
  return (
    repairs.find(({ retriedAt }) => retriedAt && retriedAt === startedAt) ??
    repairs.find(({ retriedAt }) => !retriedAt && attempt === 1)
  );
}

/** Only a hint. The backend names an operator in Argo's labels by their entity ref. */
export function mayHaveRepair(workflow: Workflow): boolean {
  return [...listCreatorValues(workflow), ...readRetrierLabels(workflow)].some(
    value => value.startsWith('user-'),
  );
}

export function listRepairAuthors(repairs: readonly Repair[]): string[] {
  return [...new Set(repairs.flatMap(({ by, authors }) => [by, ...authors]))];
}
