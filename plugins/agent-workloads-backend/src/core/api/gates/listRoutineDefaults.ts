import type {
  PreviousAttempt,
  WorkloadGate,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../domain/pipeline/connected/Connection';
import type { AttemptSnapshot } from '../read/AttemptReader';

/**
 * The names of the parameters that have their default, that no approval rule reads, and that earlier attempts had with
 * the same value. Empty if one of these facts is unknown.
 */
export function listRoutineDefaults(
  attempt: AttemptSnapshot,
  { terms }: Pick<WorkloadGate, 'terms'>,
  connection: Pick<Connection, 'approvalRules'> | undefined,
  previousAttempts: readonly PreviousAttempt[],
): string[] {
  const rules = connection?.approvalRules;
  // A gate records only the names of its rules, and one may have left the config.
  const areRulesKnown = (terms.rules ?? []).every(applied =>
    rules?.some(({ name }) => name === applied.name),
  );
  const areChangesKnown =
    attempt.view.attempt === 1 || previousAttempts[0]?.changes !== undefined;
  if (!rules || !areRulesKnown || !areChangesKnown) return [];
  const notable = new Set([
    ...rules.flatMap(({ match }) => Object.keys(match.parameters)),
    ...previousAttempts
      .flatMap(({ changes = [] }) => changes)
      .map(({ name }) => name),
  ]);
  const defaults = new Map(
    attempt.listDefaults?.().map(({ name, value }) => [name, value]),
  );
  return (attempt.values().parameters ?? [])
    .filter(
      ({ name, value, source }) =>
        value !== undefined &&
        !source &&
        value === defaults.get(name) &&
        !notable.has(name),
    )
    .map(({ name }) => name);
}
