import { POLICY } from '../gate/judgeGate';
import { runsWithoutPeople, type WithoutPeople, type WorkItem } from './work';

/** What a replica does about the current action of a gate. */
export type Move =
  /** Another replica is at work, or people are. */
  | { kind: 'nothing' }
  | { kind: 'run' }
  /** Looks at the task of a template. */
  | { kind: 'follow' }
  /** The replica that ran the action died. */
  | { kind: 'lost' }
  | { kind: 'wait'; why: string };

/** The one place that decides who may start an action. */
export function nextMove(
  item: WorkItem,
  facts: {
    /** Whose sign-in this replica has for the gate. */
    signedIn: string | undefined;
    /** True if a replica has said lately that it is at work there. */
    isHeld: boolean;
    withoutPeople: WithoutPeople;
  },
): Move {
  const { signedIn, isHeld, withoutPeople } = facts;
  if (item.state === 'running') {
    if (item.task !== undefined) return { kind: 'follow' };
    return { kind: isHeld ? 'nothing' : 'lost' };
  }
  if (item.state !== 'queued') return { kind: 'nothing' };
  if (item.by === POLICY)
    return runsWithoutPeople(item.action, withoutPeople)
      ? { kind: 'run' }
      : {
          kind: 'wait',
          why: 'The policy approved it alone, but the config does not let the portal run it with its own account',
        };
  if (item.by === signedIn) return { kind: 'run' };
  return isHeld
    ? { kind: 'nothing' }
    : {
        kind: 'wait',
        why: `It needs the sign-in of ${item.by}. That has ended, or the portal was restarted`,
      };
}
