import type {
  OpenPolicyEngine,
  PolicyEngine,
  PolicyEnginesExtensionPoint,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import type { PolicyConfig } from '../config/policyConfig';
import { OpaPolicyEvaluator } from './OpaPolicyEvaluator';
import { RegoPolicyEvaluator } from './RegoPolicyEvaluator';

/** The policy engines of the plugin and of other backend modules. */
export class PolicyEngines implements PolicyEnginesExtensionPoint {
  readonly #engines = new Map<string, OpenPolicyEngine>();

  addEngine(name: string, open: OpenPolicyEngine): void {
    if (this.#engines.has(name)) {
      throw new Error(`Two backend modules add the policy engine ${name}`);
    }
    this.#engines.set(name, open);
  }

  /** Opens the engine that the config names. */
  open({ engine, timeoutMs }: PolicyConfig): PolicyEngine {
    const open = this.#engines.get(engine);
    if (!open) {
      throw new Error(
        `agentWorkloads.policy.engine is ${engine}, but the backend has only ${[
          ...this.#engines.keys(),
        ].join(
          ', ',
        )}. Correct the name, or add the backend module with this engine`,
      );
    }
    return open({ timeoutMs });
  }
}

/** Adds the engines that come with the plugin, in the same way as modules do. */
export function addBuiltInEngines(
  engines: PolicyEnginesExtensionPoint,
  { file, settings, confirmedRevision, opa }: PolicyConfig,
): void {
  engines.addEngine(
    'built-in',
    options =>
      new RegoPolicyEvaluator({
        ...options,
        file,
        settings,
        confirmedRevision,
      }),
  );
  if (opa) {
    engines.addEngine(
      'opa',
      options => new OpaPolicyEvaluator({ ...options, ...opa }),
    );
  }
}
