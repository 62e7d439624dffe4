import type {
  GateLink,
  Money,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The Rego rule that has the team rules of a pipeline, by name. */
export const TEAM_RULES_ENTRYPOINT = 'pass_alone';

/** The reason code of an auto-approval is this prefix, followed by the name of the rule. */
export const RULE_REASON_PREFIX = 'rule:';

export const RULE_MATCHES = 'An auto-approval rule matches';

/** A rule in a pipeline's policy that auto-approves actions, as evaluated for one input. */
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
  /** True if its text asks for spot checks. Its origin says whether it has them. */
  spotChecks?: boolean;
  /** Undefined if its author is unknown. */
  origin?: Pick<RuleOrigin, 'people' | 'since' | 'acceptedRate'>;
}

/** Who created or changed a rule, when, and from which gates. */
export interface RuleOrigin {
  /** Who proposed, accepted or changed it, in lower case. */
  people: readonly string[];
  /** Its last change. Undefined if the text does not have the rule, or if it was not saved through the API. */
  since?: string;
  /** The newest of the gates that it was made from. */
  gates?: readonly GateLink[];
  /** The share of rejections that its authors accepted. Undefined if the rule has no spot checks. */
  acceptedRate?: number;
  /** True if it has spot checks only as long as its text asks for them. */
  isCheckedOnRequest?: boolean;
  /** False if it needs a review. A migration sets that, until somebody keeps or renews the rule. */
  isReviewed?: boolean;
}

/** An action that only a team rule allows. */
export interface AutoApproval {
  /** In the proposal. */
  index: number;
  rule: string;
  amount?: Money;
  /** What each policy says that it costs. `listCountedAmounts` decides which figure a limit counts. */
  costs?: Partial<Record<PolicySource, Money>>;
}

export type PolicySource = 'platform' | 'pipeline';
