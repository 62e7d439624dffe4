import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { mayApprove } from './authors';
import { getCurrentApprovers } from './deadlines';
import { getEffectiveVotes, listMissingGroups } from './evaluateGate';
import { listMissingApprovals } from './requirements';
import { listCurrentApprovals } from './seenVerdicts';

/** Says what to do if a gate needs an approval that nobody can give. `users` has the people behind each of its refs. */
export function describeNobodyLeft(
  gate: WorkloadGate,
  users: ReadonlyMap<string, ReadonlySet<string> | undefined>,
  authors?: readonly string[],
): string | undefined {
  const { terms, escalation } = gate;
  if (terms.mode === 'Policy' || gate.resolution) return undefined;
  const approvals = listCurrentApprovals(
    gate,
    getEffectiveVotes(gate).approvals,
  );
  const expand = (refs: readonly string[]) =>
    refs.flatMap(ref => [...(users.get(ref) ?? [])]);
  const current = getCurrentApprovers(gate);
  const left = new Set(
    expand(current).filter(
      person =>
        mayApprove(terms, person, authors) &&
        approvals.every(({ by }) => by.toLowerCase() !== person),
    ),
  );
  const approvers = escalation ? current : terms.approvers;
  const exhausted = [
    ...listMissingApprovals({ ...terms, approvers }, approvals).map(
      ({ from }) => from,
    ),
    ...listMissingGroups(terms, approvals).map(group => [group]),
  ].find(refs => refs.length > 0 && !expand(refs).some(one => left.has(one)));
  if (!exhausted) return undefined;
  const group = exhausted.find(ref => /^group:/i.test(ref));
  const relaunch = 'stop the run and have somebody else launch a new one';
  const { onTimeout, escalateTo = [] } = terms;
  const remedy = group
    ? `Add another person to ${group} in the catalog, or ${relaunch}.`
    : `To continue, ${relaunch}.`;
  return [
    `The gate still needs an approval from ${exhausted.join(' or ')}.`,
    "Each person approves only once, and whoever requested the run or chose its values can't approve it.",
    remedy,
    ...(onTimeout === 'Escalate' && !escalation && escalateTo.length > 0
      ? [`At its deadline, the gate escalates to ${escalateTo.join(', ')}.`]
      : []),
  ].join(' ');
}
