import type {
  GateLink,
  Money,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The Rego rule that has the team rules of a pipeline, by name. */
export const TEAM_RULES_ENTRYPOINT = 'pass_alone';

/** The reason of a pass has this code, followed by the name of the rule. */
export const RULE_REASON_PREFIX = 'rule:';

/** A rule in the policy of a pipeline that lets actions pass alone, as it answered for one input. */
export interface TeamRule {
  name: string;
  title?: string;
  /** Ids. */
  actions: readonly string[];
  /** Its last day. */
  until?: string;
  /** By currency. */
  amountPerDay?: Readonly<Record<string, number>>;
  actionsPerDay?: number;
  /** Undefined if the portal does not know who wrote it. */
  origin?: Pick<RuleOrigin, 'people' | 'since'>;
}

/** What the portal knows about the making of a rule. */
export interface RuleOrigin {
  /** Who proposed, accepted or changed it, in lower case. */
  people: readonly string[];
  /** Its last change. Undefined if the text does not have the rule, or if it came from outside the portal. */
  since?: string;
  /** The newest of the gates that it was made from. */
  gates?: readonly GateLink[];
}

/** An action that only a team rule allows. */
export interface AutoApproval {
  /** In the proposal. */
  place: number;
  rule: string;
  amount?: Money;
}
