import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { resolvePackagePath } from '@backstage/backend-plugin-api';
import type {
  PolicyEngine,
  PolicyInput,
  PolicyVerdict,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { readExactText } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  RegoEngine,
  computePolicyRevision,
  type PolicyText,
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
  timeoutMs: number;
}

/** Evaluates a Rego policy in a thread of this process. */
export class RegoPolicyEvaluator implements PolicyEngine {
  readonly engine = 'built-in';
  readonly #rego: RegoEngine;
  readonly #file: string;

  constructor({ file = SHIPPED_POLICY, ...options }: RegoPolicyOptions) {
    this.#file = file;
    this.#rego = new RegoEngine(options);
  }

  async evaluate(
    input: PolicyInput,
    { signal }: { signal: AbortSignal },
  ): Promise<PolicyVerdict> {
    const policy = await this.#read();
    const verdict = await this.#rego.decide(policy, input, signal);
    return this.#file === SHIPPED_POLICY
      ? { ...verdict, shipped: computePolicyRevision(policy.text) }
      : verdict;
  }

  /** Rejects if the text is missing or not valid. */
  async probe({ signal }: { signal: AbortSignal }): Promise<void> {
    const policy = await this.#read();
    // The signal only ends the wait. It must not stop the worker thread, which may be evaluating a gate.
    const aborted = new Promise<never>((_resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason), {
        once: true,
      });
    });
    await Promise.race([
      this.#rego.check(policy, new AbortController().signal),
      aborted,
    ]);
  }

  async source(): Promise<{ text: string }> {
    const { text } = await this.#read();
    return { text };
  }

  stop(): Promise<void> {
    return this.#rego.stop();
  }

  async #read(): Promise<PolicyText> {
    const name = basename(this.#file);
    try {
      const read = readExactText(await readFile(this.#file));
      if ('text' in read) return { name, text: read.text };
      throw new Error(`${name}: ${read.problem}`);
    } catch (error) {
      throw new Error(
        `Can't read the policy ${
          this.#file
        }. Check agentWorkloads.policy.file in app-config`,
        { cause: error },
      );
    }
  }
}
