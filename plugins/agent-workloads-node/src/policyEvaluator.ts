import type {
  GateTerms,
  ModelUsage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

/**
 * An action that an agent proposes, as a policy engine receives it: the fields from the agent's `proposal.json`, and
 * those that the backend adds, such as the parsed `amount` of money.
 * @public
 */
export interface PolicyAction {
  /** The ID that the agent gave the action. It is unique in the proposal, and an {@link ActionVerdict} refers to it. */
  id: string;
  /** The agent's short summary of the action, which approvers see. It isn't checked against `parameters`. */
  title: string;
  /** The agent's longer explanation for approvers. It isn't verified either. */
  description?: string;
  /** The type of action according to the agent, such as the name of a tool. It isn't verified. */
  kind?: string;
  /** The input with which the action runs if it is approved. */
  parameters?: Record<string, unknown>;
  /** The parameter `amount` as a number, with its currency. Absent if it has no currency, or if it is not readable. */
  amount?: { value: number; currency: string };
  /** The agent's confidence in this action, from 0 to 1. */
  confidence?: number;
  /**
   * Whether the action can't be undone. It comes from Backstage's actions registry if `use` is set, and
   * otherwise from the agent.
   */
  destructive?: boolean;
  /**
   * The ID of the Backstage action that the backend runs. The backend derives `readOnly`, `idempotent` and
   * `template` for it, so the agent can't set them.
   */
  use?: string;
  /** Whether Backstage's actions registry declares that the action changes nothing. Absent without `use`. */
  readOnly?: boolean;
  /**
   * Whether Backstage's actions registry declares that repeating the action has no further effect. Absent without
   * `use`.
   */
  idempotent?: boolean;
  /** The entity ref of the software template that the action runs, in lowercase. */
  template?: string;
  /** True if the software template reads `user`. Such a template is never run without a person's approval. */
  readsUser?: boolean;
  /** True if the agent declares that this action depends on no other. */
  independent?: boolean;
  /** A name that the agent chose for related actions, which the UI shows together. */
  group?: string;
}

/**
 * The document that a policy engine evaluates when a run reaches an approval gate (`input` in Rego). It describes the
 * workload, its pipeline, the outputs of earlier steps and what the agent proposes. The gate records its digest with
 * the verdict.
 * @public
 */
export interface PolicyInput {
  /** The workload's identity and what it asks for. `jobId` defaults to its name, and `targetUrls` to an empty list. */
  workload: {
    namespace: string;
    name: string;
    objective: string;
    owner?: string;
    jobId: string;
    targetUrls: string[];
  };
  /** The pipeline that the workload runs. `name` is the name of its Argo template. */
  pipeline: {
    name: string;
    /** True if people have approved a run with exactly these steps before. */
    approvedBefore: boolean;
  };
  /** True for an approval request. Whoever asks chooses its `actions` and `confidence`. */
  isRequest?: boolean;
  /** The catalog entity that the run works on, if its pipeline has one. */
  target?: {
    entityRef: string;
    owner: string;
    repository: string;
    treePath: string;
  };
  /** The gate that is being evaluated. `terms` are its approval rules, after all approval floors have been applied. */
  gate: { name: string; attempt: number; terms: GateTerms };
  /** Outputs by the display name of the step. Values are strings, as in Argo. */
  steps: Record<string, { outputs: Record<string, string> }>;
  /**
   * The output artifacts of the steps before the gate, without their content. `bytes` is absent if the size is
   * unknown.
   */
  artifacts: Array<{ step: string; name: string; uri: string; bytes?: number }>;
  /** The actions that the agent proposes. */
  actions: PolicyAction[];
  /** The approvers' answers, by the ID of their question. Absent until somebody has answered. */
  answers?: Record<string, string | number | boolean>;
  /** True if the agent wrote a proposal without actions and questions. */
  nothingProposed?: boolean;
  /** Confidence of the agent in its proposal, from 0 to 1. */
  confidence?: number;
  /** What the confidences measure, if the agent says so. `completeness`: how complete the data is. */
  confidenceBasis?: 'completeness';
  /** The model calls of the attempt so far. Absent if no step reports any. */
  usage?: ModelUsage;
  /**
   * True if steps before the gate can reach both a model and the internet. A web page could then have influenced
   * the whole proposal through prompt injection, including `confidence` and `destructive`.
   */
  modelReadsInternet: boolean;
  /** The entity ref of the user who asked for the attempt. Absent if unknown, as for a workload from kubectl. */
  requester?: string;
  /**
   * The entity refs of the users who chose what the attempt runs, for example by launching the values that it repeats, or
   * by saving its schedule. Like the requester, they can't approve it. Absent if there are none.
   */
  authors?: readonly string[];
  /** True if the attempt repeats values that somebody unknown chose, as for a workload from kubectl. */
  hasUnknownAuthor?: boolean;
  /** The name of the workload's cluster, as listed in `agentWorkloads.clusters` in app-config. */
  cluster: string;
  /**
   * The time of the evaluation. `iso` is in UTC. `weekday` (such as `Monday`) and `minuteOfDay` (0 to 1439) are in
   * `timeZone`, which `agentWorkloads.policy.timeZone` sets.
   */
  now: { iso: string; weekday: string; minuteOfDay: number; timeZone: string };
}

/**
 * One reason why a policy allowed, denied or required review of an agent's proposed actions: a stable code such as
 * `confidence-low`, and a message for approvers.
 * @public
 */
export interface PolicyReason {
  /** A stable identifier for rules and scripts to match, such as `confidence-low`. */
  code: string;
  /** The explanation that people see at the gate. */
  message: string;
  /** A hint that says what would have to change for auto-approval. */
  wouldPass?: string;
}

/**
 * A policy's verdict on one action that an agent proposes, with its reasons: `allow` (it can be auto-approved),
 * `review` (people must decide) or `deny`.
 * @public
 */
export interface ActionVerdict {
  /** The `id` of an action in the policy's input. */
  id: string;
  /**
   * Whether the policy lets this action be auto-approved (`allow`), wants people to decide (`review`), or forbids it
   * (`deny`).
   */
  verdict: 'allow' | 'deny' | 'review';
  /** Why this action got its verdict. The list can be empty. */
  reasons: PolicyReason[];
}

/**
 * The limits that the platform-wide policy sets on the rules with which teams auto-approve actions in their own
 * pipelines: which of its reasons for requiring review they may override, and how much they may approve per day.
 * @public
 */
export interface TeamFrame {
  /** The reason codes of the platform's policy that a team's rule may overrule. */
  reasons: string[];
  /**
   * The maximum amount that team rules may approve per day, by currency. They approve no amount in an unlisted
   * currency.
   */
  amountPerDay?: Record<string, number>;
  /** How many actions team rules may approve per day. If unset, they approve only actions with an amount. */
  actionsPerDay?: number;
}

/**
 * What a policy engine returns for an agent's proposal: `allow` (it can be auto-approved), `review` (people must
 * decide) or `deny`, with reasons and optional verdicts on individual actions.
 * @public
 */
export interface PolicyVerdict {
  /**
   * Whether the policy lets the proposal be auto-approved (`allow`), wants people to decide (`review`), or forbids it
   * (`deny`). In the mode `Manual`, proposed actions still need people's approval.
   */
  verdict: 'allow' | 'deny' | 'review';
  /** Why the proposal as a whole got its verdict. The list can be empty. */
  reasons: PolicyReason[];
  /** Verdicts on individual actions. An action that isn't listed gets the overall verdict. */
  actions?: ActionVerdict[];
  /** The limits for teams' auto-approval rules. Only the platform's policy can set them. */
  teamsMayOverrule?: TeamFrame;
  /** How much a pipeline may auto-approve in a day, whichever policy or team rule allows it. */
  autoApprovalLimits?: {
    /** The maximum amount per day, by currency. Amounts in an unlisted currency are not auto-approved. */
    amountPerDay?: Record<string, number>;
    actionsPerDay?: number;
    /**
     * What each action costs, by its id, e.g. `{ value: 20, currency: 'EUR' }`. This policy's limits count that instead
     * of the parameter `amount`. An action with a missing, negative or unreadable cost needs approval. The platform's
     * limits count a pipeline's cost if it is higher than their own figure.
     */
    costs?: Record<string, unknown>;
  };
  /**
   * Errors that didn't end the evaluation, such as a failed built-in function. The gate shows them with any
   * verdict.
   */
  errors?: PolicyReason[];
  /** Version of the policy's text. */
  revision?: string;
  /**
   * For a policy that ships with the plugin, the version of its source without its settings. An upgrade can
   * change it.
   */
  shipped?: string;
  /**
   * The ID of this evaluation in the engine's own log, such as OPA's `decision_id`. Absent if the engine reports
   * none.
   */
  decisionId?: string;
}

/**
 * Evaluates whether the actions that an agent proposes are allowed, denied or need human review. `evaluate` rejects
 * if the engine is unavailable or times out, or if its result is undefined or malformed. The backend never treats a
 * rejection as `allow`.
 * @public
 */
export interface PolicyEvaluator {
  /** Name of the engine, e.g. `opa`. */
  readonly engine: string;
  /**
   * Returns the policy's verdict without changing `input`. A denial is a verdict, not an error. If `signal` is
   * aborted, it rejects with the signal's reason.
   */
  evaluate(
    input: PolicyInput,
    options: { signal: AbortSignal },
  ): Promise<PolicyVerdict>;
  /** Returns the policy's Rego source, or the server that holds it, for display in the UI. */
  source?(): Promise<{ text: string } | { server: string }>;
}
