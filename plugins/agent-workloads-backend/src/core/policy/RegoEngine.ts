import { createHash } from 'node:crypto';
import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { parseRegoRules } from '../domain/rules/parseRegoRules';
import { TEAM_RULES_ENTRYPOINT, type TeamRule } from '../domain/rules/teamRule';
import type { PolicyText, RegoProblem } from './formatRegoErrors';
import { PolicyWorker, type RegoRequest } from './PolicyWorker';
import {
  DECISION_PATH,
  parsePolicyDecision,
  readTeamRules,
} from './parsePolicyDecision';

export type { PolicyText };

const DECISION_RULE = `data.${DECISION_PATH.replaceAll('/', '.')}`;
const TEAM_RULES_RULE = `data.agent_workloads.gate.${TEAM_RULES_ENTRYPOINT}`;

/** Identifies a policy's source and the settings that it reads. */
export function computePolicyRevision(
  text: string,
  settings: object = {},
): string {
  const hash = createHash('sha256').update(text);
  if (Object.keys(settings).length > 0) hash.update(JSON.stringify(settings));
  return `sha256:${hash.digest('hex').slice(0, 16)}`;
}

/** Evaluates Rego modules with OPA in one worker thread, with a timeout for each evaluation. */
export class RegoEngine {
  readonly #worker: PolicyWorker;
  readonly #settings: object;

  constructor(options: {
    /** Policies read them from `data.agent_workloads.settings`. */
    settings?: object;
    timeoutMs: number;
  }) {
    this.#settings = options.settings ?? {};
    this.#worker = new PolicyWorker(options);
  }

  async decide(
    policy: PolicyText,
    input: PolicyInput,
    signal: AbortSignal,
  ): Promise<PolicyVerdict> {
    const result = await this.#queryDecision(policy, input, signal);
    return {
      ...parsePolicyDecision(result),
      revision: this.getRevision(policy),
    };
  }

  /** The team rules of a pipeline's policy, with the actions that they auto-approve. */
  async evaluateTeamRules(
    policy: PolicyText,
    input: PolicyInput | Record<string, never>,
    signal: AbortSignal,
  ): Promise<TeamRule[]> {
    if (!policy.text.includes(TEAM_RULES_ENTRYPOINT)) return [];
    const result = await this.query([policy], TEAM_RULES_RULE, input, signal);
    const parsedRules = parseRegoRules(policy.text);
    return readTeamRules(result).map(found => ({
      ...found,
      title: parsedRules.find(({ teamRule }) => teamRule === found.name)?.title,
    }));
  }

  /** Identifies the policy together with its settings, because both affect the verdict. */
  getRevision({ text }: PolicyText): string {
    return computePolicyRevision(text, this.#settings);
  }

  /** Returns the value of a term, such as a rule, or undefined. Rejects if a module is invalid. */
  query(
    policies: PolicyText[],
    query: string,
    input: unknown,
    signal: AbortSignal,
  ): Promise<unknown> {
    return this.#run({ policies, call: { query }, input }, signal);
  }

  /** Rejects if the policy is invalid or has no decision. Returns its unvalidated result for an empty input. */
  check(policy: PolicyText, signal: AbortSignal): Promise<unknown> {
    return this.#queryDecision(policy, {}, signal);
  }

  /** The expressions that could be true in the engine of earlier releases where they aren't in OPA. */
  async findChangedForms(
    policy: PolicyText,
    signal: AbortSignal,
  ): Promise<RegoProblem[]> {
    const call = { changedForms: [DECISION_RULE, TEAM_RULES_RULE] };
    const forms = await this.#run({ policies: [policy], call }, signal);
    return forms as RegoProblem[];
  }

  async #queryDecision(
    policy: PolicyText,
    input: unknown,
    signal: AbortSignal,
  ): Promise<unknown> {
    const result = await this.query([policy], DECISION_RULE, input, signal);
    const call = { defines: DECISION_RULE };
    if (
      result !== undefined ||
      (await this.#run({ policies: [policy], call }, signal))
    )
      return result;
    throw new Error(`The policy failed: it does not define ${DECISION_RULE}`);
  }

  #run(
    request: Omit<RegoRequest, 'data'>,
    signal: AbortSignal,
  ): Promise<unknown> {
    // Some editors start a file with a byte order mark.
    const policies = request.policies.map(({ name, text }) => ({
      name,
      text: text.replace(/^\ufeff/, ''),
    }));
    const data = { agent_workloads: { settings: this.#settings } };
    return this.#worker.run({ ...request, policies, data }, signal);
  }

  /** Stops the thread. The next evaluation starts a new one. */
  stop(): Promise<void> {
    return this.#worker.stop();
  }
}
