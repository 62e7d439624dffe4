import { createHash } from 'node:crypto';
import type {
  PolicyInput,
  PolicyReason,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { PolicyError } from '../domain/rules/policyErrors';
import type { PipelineVerdict } from '../domain/rules/overruleWithTeamRules';
import { parseRegoRules, type RegoRule } from '../domain/rules/parseRegoRules';
import { isRequest } from '../domain/rules/discountRequestClaims';
import {
  allowsEverything,
  mayAskForReview,
  toUnknownRequest,
} from '../domain/rules/vetoPolicy';
import { TEAM_RULES_ENTRYPOINT, type TeamRule } from '../domain/rules/teamRule';
import type { PolicyText, RegoProblem } from './formatRegoErrors';
import {
  InvalidPolicyError,
  PolicyWorker,
  type RegoRequest,
} from './PolicyWorker';
import { DECISION_PATH, readTeamRules } from './parsePolicyDecision';
import {
  listErrorReasons,
  readVerdict,
  type GateOutcomes,
  type RuleOutcome,
} from './readGateOutcomes';

export type { PolicyText };

const DECISION_RULE = `data.${DECISION_PATH.replaceAll('/', '.')}`;
const TEAM_RULES_RULE = `data.agent_workloads.gate.${TEAM_RULES_ENTRYPOINT}`;
const ENTRYPOINTS = [DECISION_RULE, TEAM_RULES_RULE];
const QUERIES = {
  decision: DECISION_RULE,
  teamRules: TEAM_RULES_RULE,
};

/** The engine's answer to `queries`: for each input, the outcome of each query. */
interface Batch {
  outcomes: RuleOutcome[][];
  invalidConstants: PolicyError[];
}

function readTitledRules(
  { teamRules }: GateOutcomes,
  written: readonly RegoRule[],
): TeamRule[] {
  return readTeamRules(teamRules?.value).map(rule => ({
    ...rule,
    title: written.find(({ teamRule }) => teamRule === rule.name)?.title,
  }));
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
  ): Promise<PipelineVerdict> {
    const getOutcomes = await this.#evaluate(
      policy,
      ['decision'],
      [input],
      signal,
    );
    const outcomes = getOutcomes(0);
    if (outcomes.decision?.value === undefined)
      await this.#assertHasDecision(policy, signal);
    const verdict = readVerdict(outcomes, input);
    const allowed = verdict.verdict === 'allow' ? [input] : [];
    const vetoed = await this.#findVetoOnly(policy, allowed, signal);
    return {
      ...verdict,
      ...(vetoed.has(input) && { isOnlyVeto: true }),
      revision: this.getRevision(policy),
    };
  }

  /** The team rules of a pipeline's policy, with the actions that they auto-approve. */
  async evaluateTeamRules(
    policy: PolicyText,
    input: PolicyInput | Record<string, never>,
    signal: AbortSignal,
  ): Promise<TeamRule[]> {
    return (await this.decideTeamRules(policy, input, signal)).rules;
  }

  /** The same, with the errors that a gate must add to the policy's verdict. */
  async decideTeamRules(
    policy: PolicyText,
    input: Partial<PolicyInput>,
    signal: AbortSignal,
  ): Promise<{ rules: TeamRule[]; errors: PolicyReason[] }> {
    if (!policy.text.includes(TEAM_RULES_ENTRYPOINT))
      return { rules: [], errors: [] };
    const getOutcomes = await this.#evaluate(
      policy,
      ['teamRules'],
      [input],
      signal,
    );
    const outcomes = getOutcomes(0);
    return {
      rules: readTitledRules(outcomes, parseRegoRules(policy.text)),
      errors: listErrorReasons(outcomes, input),
    };
  }

  /** The verdicts and team rules for many gates, from one call of the engine. */
  async decideAll<Gate extends { input: PolicyInput }>(
    policy: PolicyText,
    gates: readonly Gate[],
    signal: AbortSignal,
  ): Promise<
    Array<{ gate: Gate; verdict: PipelineVerdict; rules: TeamRule[] }>
  > {
    const getOutcomes = await this.#evaluate(
      policy,
      ['decision', 'teamRules'],
      gates.map(({ input }) => input),
      signal,
    );
    const written = parseRegoRules(policy.text);
    const inputs = gates.map(({ input }) => input);
    const vetoed = await this.#findVetoOnly(policy, inputs, signal);
    return gates.map((gate, index) => {
      const outcomes = getOutcomes(index);
      return {
        gate,
        rules: readTitledRules(outcomes, written),
        verdict: {
          ...readVerdict(outcomes, gate.input),
          ...(vetoed.has(gate.input) && { isOnlyVeto: true }),
        },
      };
    });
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
  async check(policy: PolicyText, signal: AbortSignal): Promise<unknown> {
    const result = await this.query([policy], DECISION_RULE, {}, signal);
    if (result === undefined) await this.#assertHasDecision(policy, signal);
    return result;
  }

  /** Undefined if OPA compiles the policy. */
  async findCompileError(
    policy: PolicyText,
    signal: AbortSignal,
  ): Promise<InvalidPolicyError | undefined> {
    try {
      const call = { defines: DECISION_RULE };
      await this.#run({ policies: [policy], call }, signal);
      return undefined;
    } catch (error) {
      if (error instanceof InvalidPolicyError) return error;
      throw error;
    }
  }

  /** The searches for <, > or & in the result of json.marshal, which escapes them. */
  async findEscapedSearches(
    policy: PolicyText,
    signal: AbortSignal,
  ): Promise<RegoProblem[]> {
    const call = { escapedSearches: ENTRYPOINTS };
    const searches = await this.#run({ policies: [policy], call }, signal);
    return searches as RegoProblem[];
  }

  /** The calls with a constant argument that can never work. */
  async findInvalidConstants(
    policy: PolicyText,
    signal: AbortSignal,
  ): Promise<PolicyError[]> {
    return (await this.#runBatch(policy, [], [], signal)).invalidConstants;
  }

  /** The requests among the inputs for which the policy has only a veto. */
  async #findVetoOnly(
    policy: PolicyText,
    inputs: readonly PolicyInput[],
    signal: AbortSignal,
  ): Promise<Set<PolicyInput>> {
    const requests = inputs.filter(isRequest);
    if (requests.length === 0 || mayAskForReview(parseRegoRules(policy.text)))
      return new Set();
    const unknown = requests.map(toUnknownRequest);
    const getOutcomes = await this.#evaluate(
      policy,
      ['decision'],
      unknown,
      signal,
    );
    return new Set(
      requests.filter((_, index) =>
        allowsEverything(getOutcomes(index).decision?.value),
      ),
    );
  }

  /** Returns a lookup by the index of an input. */
  async #evaluate(
    policy: PolicyText,
    rules: Array<keyof typeof QUERIES>,
    inputs: readonly unknown[],
    signal: AbortSignal,
  ): Promise<(index: number) => GateOutcomes> {
    const queries = rules.map(rule => QUERIES[rule]);
    const { outcomes, invalidConstants } = await this.#runBatch(
      policy,
      queries,
      inputs,
      signal,
    );
    return index => {
      const named: GateOutcomes = { file: policy.name, invalidConstants };
      for (const [place, rule] of rules.entries())
        named[rule] = outcomes[index]?.[place];
      return named;
    };
  }

  async #runBatch(
    policy: PolicyText,
    queries: string[],
    inputs: readonly unknown[],
    signal: AbortSignal,
  ): Promise<Batch> {
    const request = { policies: [policy], call: { queries }, input: inputs };
    return (await this.#run(request, signal)) as Batch;
  }

  async #assertHasDecision(
    policy: PolicyText,
    signal: AbortSignal,
  ): Promise<void> {
    const call = { defines: DECISION_RULE };
    if (!(await this.#run({ policies: [policy], call }, signal)))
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
    return this.#worker.run(
      { ...request, policies, data, entrypoints: ENTRYPOINTS },
      signal,
    );
  }

  /** Stops the thread. The next evaluation starts a new one. */
  stop(): Promise<void> {
    return this.#worker.stop();
  }
}
