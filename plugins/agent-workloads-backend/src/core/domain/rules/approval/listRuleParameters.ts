import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Connection } from '../../pipeline/connected/Connection';

/**
 * The names of the parameters by which approval rules matched these gates. A gate records only the names of its rules,
 * so one that has left the config adds none.
 */
export function listRuleParameters(
  gates: ReadonlyArray<Pick<WorkloadGate, 'terms'>>,
  connection: Pick<Connection, 'approvalRules'> | undefined,
): string[] {
  const applied = new Set(
    gates.flatMap(({ terms }) => terms.rules ?? []).map(({ name }) => name),
  );
  const names = (connection?.approvalRules ?? [])
    .filter(({ name }) => applied.has(name))
    .flatMap(({ match }) => Object.keys(match.parameters));
  return [...new Set(names)];
}
