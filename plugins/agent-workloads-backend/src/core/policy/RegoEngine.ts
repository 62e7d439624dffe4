import { createHash } from 'node:crypto';
import type {
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { parseRegoRules } from '../domain/rules/parseRegoRules';
import { TEAM_RULES_ENTRYPOINT, type TeamRule } from '../domain/rules/teamRule';
import { PolicyWorker, type RegoRequest } from './PolicyWorker';
import {
  DECISION_PATH,
  parsePolicyDecision,
  readTeamRules,
} from './parsePolicyDecision';
import { withDeadline } from './withDeadline';
import { withSafeSprintf } from './withSafeSprintf';

const DECISION_RULE = `data.${DECISION_PATH.replaceAll('/', '.')}`;

/** Asks for the decision as a policy would. Only so does the engine join rules like `decision.verdict := "allow"`. */
const ENTRYPOINT_MODULE = {
  name: 'portal.rego',
  text: `package agent_workloads.portal\n\nanswer := ${DECISION_RULE}\n\nteam_rules := data.agent_workloads.gate.${TEAM_RULES_ENTRYPOINT}`,
};

/** A Rego text. Messages contain its name. */
export interface PolicyText {
  name: string;
  text: string;
}

/** Identifies a text, and the settings that it reads. */
export function computePolicyRevision(
  text: string,
  settings: object = {},
): string {
  const hash = createHash('sha256').update(text);
  if (Object.keys(settings).length > 0) hash.update(JSON.stringify(settings));
  return `sha256:${hash.digest('hex').slice(0, 16)}`;
}

/** Evaluates Rego texts in one thread, with a time limit for each evaluation. */
export class RegoEngine {
  readonly #worker = new PolicyWorker();
  readonly #settings: object;
  readonly #timeoutMs: number;

  constructor(options: {
    /** Policies read them from `data.agent_workloads.settings`. */
    settings?: object;
    timeoutMs: number;
  }) {
    this.#settings = options.settings ?? {};
    this.#timeoutMs = options.timeoutMs;
  }

  async decide(
    policy: PolicyText,
    input: PolicyInput,
    signal: AbortSignal,
  ): Promise<PolicyVerdict> {
    const answer = await this.#queryDecision(policy, input, signal);
    return {
      ...parsePolicyDecision(answer),
      revision: this.getRevision(policy),
    };
  }

  /** The team rules of a pipeline's policy, with the actions that they pass. */
  async evaluateTeamRules(
    policy: PolicyText,
    input: PolicyInput | Record<string, never>,
    signal: AbortSignal,
  ): Promise<TeamRule[]> {
    if (!policy.text.includes(TEAM_RULES_ENTRYPOINT)) return [];
    const rule = 'data.agent_workloads.portal.team_rules';
    const answer = await this.query(
      [policy, ENTRYPOINT_MODULE],
      rule,
      input,
      signal,
    );
    const written = parseRegoRules(policy.text);
    return readTeamRules(answer).map(one => ({
      ...one,
      title: written.find(({ teamRule }) => teamRule === one.name)?.title,
    }));
  }

  /** Identifies the policy together with its settings, because both affect the verdict. */
  getRevision({ text }: PolicyText): string {
    return computePolicyRevision(text, this.#settings);
  }

  /** The value of a rule. Rejects if a text is not valid or has no such rule. */
  query(
    policies: PolicyText[],
    query: string,
    input: unknown,
    signal: AbortSignal,
  ): Promise<unknown> {
    const timeoutMs = this.#timeoutMs;
    const timedOut = `The policy did not answer within ${timeoutMs} ms, so the portal stopped it`;
    const data = { agent_workloads: { settings: this.#settings } };
    const request: RegoRequest = {
      // Some editors begin a file with this invisible mark.
      policies: withSafeSprintf(policies).map(({ name, text }) => ({
        name,
        text: text.replace(/^\ufeff/, ''),
      })),
      data,
      input,
      query,
    };
    return withDeadline({ signal, timeoutMs, timedOut }, ending =>
      this.#worker.evaluate(request, ending),
    );
  }

  /** Rejects if the text is not valid or has no decision. Returns its unchecked answer to an empty input. */
  check(policy: PolicyText, signal: AbortSignal): Promise<unknown> {
    return this.#queryDecision(policy, {}, signal);
  }

  async #queryDecision(
    policy: PolicyText,
    input: unknown,
    signal: AbortSignal,
  ): Promise<unknown> {
    const rule = 'data.agent_workloads.portal.answer';
    const answer = await this.query(
      [policy, ENTRYPOINT_MODULE],
      rule,
      input,
      signal,
    );
    // The engine says only of a direct question whether there is such a rule.
    return answer ?? this.query([policy], DECISION_RULE, input, signal);
  }

  /** Stops the thread. The next evaluation starts a new one. */
  stop(): Promise<void> {
    return this.#worker.stop();
  }
}
