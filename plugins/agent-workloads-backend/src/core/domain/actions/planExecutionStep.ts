import {
  POLICY_ACTOR,
  canRunWithoutPeople,
  type WithoutPeople,
  type ActionRecord,
} from './actionRecords';

/** What a replica does about the current action of a gate. */
export type ExecutionStep =
  /** Another replica is running it, or it is waiting for a user. */
  | { kind: 'nothing' }
  | { kind: 'run' }
  /** Polls the scaffolder task of a template. */
  | { kind: 'follow' }
  /** The replica that ran the action crashed. */
  | { kind: 'lost' }
  | { kind: 'wait'; reason: string };

/** How long an approver's token is still valid, and how long ago they approved or selected Continue with it. */
export interface TokenLifetime {
  leftMs: number;
  keptMs: number;
}

/** A scaffolder task uses one token for all of its steps. */
const MIN_TOKEN_LIFETIME_MS = 180_000;
/** Browsers renew a token only when three minutes are left. Without some tolerance, Continue could send the same token in vain. */
const FRESH_TOKEN_GRACE_MS = 30_000;

/** The one place that decides who may start an action. */
export function planExecutionStep(
  item: ActionRecord,
  facts: {
    /** The user whose credentials this replica holds for the gate. */
    signedIn: string | undefined;
    token?: TokenLifetime;
    /** True if a replica has recently sent a heartbeat for the gate. */
    isLeased: boolean;
    withoutPeople: WithoutPeople;
  },
): ExecutionStep {
  const { signedIn, token, isLeased, withoutPeople } = facts;
  if (item.state === 'running') {
    if (item.task !== undefined) return { kind: 'follow' };
    return { kind: isLeased ? 'nothing' : 'lost' };
  }
  if (item.state !== 'queued') return { kind: 'nothing' };
  if (item.by === POLICY_ACTOR)
    return canRunWithoutPeople(item.action, withoutPeople)
      ? { kind: 'run' }
      : {
          kind: 'wait',
          reason: item.action.readsUser
            ? 'It was auto-approved, but the template reads "user", so it only runs with the credentials of an approver'
            : "It was auto-approved, but app-config doesn't allow running it with the backend's credentials",
        };
  if (item.by === signedIn)
    return item.action.template !== undefined && token && expiresSoon(token)
      ? {
          kind: 'wait',
          reason: `The token of ${item.by} expires in less than three minutes, so the template could fail halfway. Continue sends a new one. If it doesn't, reload the page`,
        }
      : { kind: 'run' };
  return isLeased
    ? { kind: 'nothing' }
    : {
        kind: 'wait',
        reason: `It needs the credentials of ${item.by}, which expired or were lost in a backend restart`,
      };
}

function expiresSoon({ leftMs, keptMs }: TokenLifetime): boolean {
  const tolerance = keptMs < FRESH_TOKEN_GRACE_MS ? FRESH_TOKEN_GRACE_MS : 0;
  return leftMs + tolerance < MIN_TOKEN_LIFETIME_MS;
}
