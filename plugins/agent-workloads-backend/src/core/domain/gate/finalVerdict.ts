import type {
  PolicyReason,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { overrule, type Overruling } from '../rules/overrule';
import type { Pass } from '../rules/teamRule';
import { reportOn } from './actionVerdicts';
import { joinVerdicts, jointVerdict } from './joinVerdicts';
import { objectionVerdict, type ObjectedActions } from './objections';
import { leftToPeople } from './reasonsForPeople';

/** A verdict on a run, with a letter for each action. */
export type FinalVerdict = PolicyVerdict & ReturnType<typeof reportOn>;

/** What both policies, the team rules and the portal say together. Gates and trials both use it. */
export function finalVerdict(
  facts: Overruling & {
    forPeople: readonly PolicyReason[];
    objected?: ObjectedActions;
  },
): { joined: FinalVerdict; passes: Pass[] } {
  const { input, own, forPeople, objected } = facts;
  const { platform, passes } = overrule(facts);
  const joint = joinVerdicts(input.actions, [
    jointVerdict(input, { platform, own }),
    ...(objected ? [objectionVerdict(objected)] : []),
  ]);
  const isObjected = new Set(objected?.ids);
  const verdict = leftToPeople(joint, input, [...forPeople]);
  return {
    joined: { ...verdict, ...reportOn(input.actions, verdict) },
    passes: passes.filter(
      ({ place }) => !isObjected.has(input.actions[place]?.id ?? ''),
    ),
  };
}
