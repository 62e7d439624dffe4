import { resolvePackagePath } from '@backstage/backend-plugin-api';
import type {
  PolicyEngine,
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { raceWithSignal } from '../runtime/raceWithSignal';
import { evaluateUnconfirmed } from './evaluateUnconfirmed';
import type { PolicyHolds } from './PolicyHolds';
import { readPolicyFile } from './readPolicyFile';
import {
  type PolicyText,
  RegoEngine,
  computePolicyRevision,
} from './RegoEngine';

/** The policy that comes with the plugin. */
export const SHIPPED_POLICY = resolvePackagePath(
  '@agent-workloads/backstage-plugin-agent-workloads-backend',
  'policies/agent_workloads/gate.rego',
);

export interface RegoPolicyOptions {
  /** A file with Rego text. It is read for every evaluation, so changes apply at once. Default: the shipped policy. */
  file?: string;
  /** The policy reads them from `data.agent_workloads.settings`. */
  settings?: object;
  /** Ends the hold of a `file` from before OPA. */
  confirmedRevision?: string;
  timeoutMs: number;
}

/** Evaluates a Rego policy in a thread of this process. */
export class RegoPolicyEvaluator implements PolicyEngine {
  readonly engine = 'built-in';
  readonly #rego: RegoEngine;
  readonly #file: string;
  readonly #confirmedRevision: string | undefined;
  #shipped: PolicyText | undefined;
  #holds: PolicyHolds | undefined;
  #isDeferred = false;

  constructor({
    file = SHIPPED_POLICY,
    confirmedRevision,
    ...options
  }: RegoPolicyOptions) {
    this.#file = file;
    this.#confirmedRevision = confirmedRevision;
    this.#rego = new RegoEngine(options);
  }

  /** Loads OPA only for the first evaluation. An own file is still checked at once, because it may be invalid. */
  deferLoading(): void {
    this.#isDeferred = this.#file === SHIPPED_POLICY;
  }

  /** Holds an own file if it predates OPA, and waits until the policy is compiled. */
  async start(holds: PolicyHolds): Promise<void> {
    if (this.#file !== SHIPPED_POLICY) this.#holds = holds;
    await this.compile();
    // Stores a confirmation, which the config needs for only one start. If that fails, the next gate tries again.
    await this.describeHold().catch(() => {});
  }

  /**
   * The first time takes a second, which a health check would mistake for an outage. Never rejects, because the health
   * check reports what is wrong.
   */
  async compile(): Promise<void> {
    await this.probe({ signal: new AbortController().signal }).catch(() => {});
  }

  async evaluate(
    input: PolicyInput,
    { signal }: { signal: AbortSignal },
  ): Promise<PolicyVerdict> {
    const policy = await this.#readPolicy();
    const decide = () => this.#decide(policy, input, signal);
    if (await this.#describeHold(policy))
      return evaluateUnconfirmed(
        { file: policy.name, source: 'platform' },
        signal,
        decide,
      );
    const verdict = await decide();
    return this.#file === SHIPPED_POLICY
      ? { ...verdict, shipped: computePolicyRevision(policy.text) }
      : verdict;
  }

  /** Rejects if the text is missing or not valid. */
  async probe({ signal }: { signal: AbortSignal }): Promise<void> {
    const policy = await this.#readPolicy();
    if (this.#isDeferred) return;
    // The signal only ends the wait. It must not stop the worker thread, which may be evaluating a gate.
    const checked = this.#rego
      .check(policy, new AbortController().signal)
      .catch(async error => {
        // People can still decide at the gates of such a policy, so the backend must stay ready.
        if (!(await this.#holds?.isPlatformHeld(policy.text))) throw error;
      });
    await raceWithSignal(checked, signal);
  }

  /** Says why the policy auto-approves nothing and what to do, if it is held. */
  async describeHold(): Promise<string | undefined> {
    return this.#describeHold(await this.#readPolicy());
  }

  async source(): Promise<{ text: string }> {
    const { text } = await this.#readPolicy();
    return { text };
  }

  stop(): Promise<void> {
    return this.#rego.stop();
  }

  async #describeHold(policy: PolicyText): Promise<string | undefined> {
    const { name, text } = policy;
    if (!(await this.#holds?.isPlatformHeld(text))) return undefined;
    const problem = `The platform policy ${name} predates the OPA engine, so nothing is auto-approved.`;
    const { signal } = new AbortController();
    const error = await this.#rego.findCompileError(policy, signal);
    if (error) return `${problem} Correct it first. ${error.message}`;
    // The config may still have a confirmation from 0.3.0, which didn't warn about json.marshal.
    const revision = computePolicyRevision(
      text,
      text.includes('json.marshal') ? { form: 'marshal' } : {},
    );
    if (revision !== this.#confirmedRevision)
      return `${problem} Check that it still denies what it should, then confirm it: set agentWorkloads.policy.confirmedRevision to ${revision}.`;
    await this.#holds?.releasePlatform(text);
    return undefined;
  }

  async #decide(
    policy: PolicyText,
    input: PolicyInput,
    signal: AbortSignal,
  ): Promise<PolicyVerdict> {
    if (!this.#isDeferred) return this.#rego.decide(policy, input, signal);
    try {
      // The caller's deadline leaves no time to load OPA. The worker has its own limits for loading and evaluating.
      const unlimited = new AbortController().signal;
      return await this.#rego.decide(policy, input, unlimited);
    } finally {
      this.#isDeferred = false;
    }
  }

  /** The shipped policy changes only with the plugin. */
  async #readPolicy(): Promise<PolicyText> {
    if (this.#file !== SHIPPED_POLICY) return readPolicyFile(this.#file);
    this.#shipped ??= await readPolicyFile(this.#file);
    return this.#shipped;
  }
}
