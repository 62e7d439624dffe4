import type { Knex } from 'knex';
import {
  NO_VERDICT_CODE,
  parseGateEvaluation,
} from '../core/policy/GateEvaluationStore';

/** The stored evaluations of all ended gates that have a verdict, newest first. */
export async function listEvaluations(db: Knex) {
  const records: string[] = await db('gate_cases')
    .whereNot('rule', NO_VERDICT_CODE)
    .whereNot('outcome', 'Open')
    .orderBy('at', 'desc')
    .pluck('record');
  return records.map(parseGateEvaluation);
}
