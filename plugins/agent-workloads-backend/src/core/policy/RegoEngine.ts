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

/**
 * Queries the decision from within a policy. Only then does the engine merge rules like `decision.verdict := "allow"`.
 */
const ENTRYPOINT_MODULE = {
  name: 'portal.rego',
  text: `package agent_workloads.portal\n\nanswer := ${DECISION_RULE}\n\nteam_rules := data.agent_workloads.gate.${TEAM_RULES_ENTRYPOINT}`,
};

/** A Rego module. Error messages contain its name. */
export interface PolicyText {
  name: string;
  text: string;
}

/** Identifies a policy's source and the settings that it reads. */
export function computePolicyRevision(
  text: string,
  settings: object = {},
): string {
  const hash = createHash('sha256').update(text);
  if (Object.keys(settings).length > 0) hash.update(JSON.stringify(settings));
  return `sha256:${hash.digest('hex').slice(0, 16)}`;
}

/** Evaluates Rego modules in one worker thread, with a timeout for each evaluation. */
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
    const rule = 'data.agent_workloads.portal.team_rules';
    const result = await this.query(
      [policy, ENTRYPOINT_MODULE],
      rule,
      input,
      signal,
    );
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

  /** Returns the value of a rule. Rejects if a module is invalid or the rule does not exist. */
  query(
    policies: PolicyText[],
    query: string,
    input: unknown,
    signal: AbortSignal,
  ): Promise<unknown> {
    const timeoutMs = this.#timeoutMs;
    const timedOut = `The policy did not answer within ${timeoutMs} ms, so it was stopped`;
    const data = { agent_workloads: { settings: this.#settings } };
    const request: RegoRequest = {
      // Some editors start a file with a byte order mark.
      policies: withSafeSprintf(policies).map(({ name, text }) => ({
        name,
        text: text.replace(/^\ufeff/, ''),
      })),
      data,
      input,
      query,
    };
    return withDeadline({ signal, timeoutMs, timedOut }, deadlineSignal =>
      this.#worker.evaluate(request, deadlineSignal),
    );
  }

  /** Rejects if the policy is invalid or has no decision. Returns its unvalidated result for an empty input. */
  check(policy: PolicyText, signal: AbortSignal): Promise<unknown> {
    return this.#queryDecision(policy, {}, signal);
  }

  async #queryDecision(
    policy: PolicyText,
    input: unknown,
    signal: AbortSignal,
  ): Promise<unknown> {
    const rule = 'data.agent_workloads.portal.answer';
    const result = await this.query(
      [policy, ENTRYPOINT_MODULE],
      rule,
      input,
      signal,
    );
    // The engine reports a missing rule only for a direct query.
    return result ?? this.query([policy], DECISION_RULE, input, signal);
  }

  /** Stops the thread. The next evaluation starts a new one. */
  stop(): Promise<void> {
    return this.#worker.stop();
  }
}
